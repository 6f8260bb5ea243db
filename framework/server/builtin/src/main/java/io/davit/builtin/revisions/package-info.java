/** The strategy for ControllerRevisions. */
@NullMarked
package io.davit.builtin.revisions;

import org.jspecify.annotations.NullMarked;
