/** Restarts, removes, replaces and adds the members of a replicated system one at a time, as its guards permit. */
@NullMarked
package io.davit.operator.runtime.reconcile.disruption;

import org.jspecify.annotations.NullMarked;
