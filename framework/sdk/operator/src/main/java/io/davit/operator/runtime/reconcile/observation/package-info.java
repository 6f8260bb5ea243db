/** Calls {@code @Observed} methods, and keeps their results from outliving a change. */
@NullMarked
package io.davit.operator.runtime.reconcile.observation;

import org.jspecify.annotations.NullMarked;
