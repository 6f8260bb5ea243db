/** Checks a cluster against the production checklist. */
@NullMarked
package io.davit.admin.audit;

import org.jspecify.annotations.NullMarked;
