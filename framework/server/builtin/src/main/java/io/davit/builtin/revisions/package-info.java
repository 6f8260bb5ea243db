/** The rules of the revisions that controllers keep. */
@NullMarked
package io.davit.builtin.revisions;

import org.jspecify.annotations.NullMarked;
