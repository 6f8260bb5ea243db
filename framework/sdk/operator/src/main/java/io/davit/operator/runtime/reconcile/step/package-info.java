/** What all steps of a reconciliation share: their arguments, the method call, and the outcome that they return. */
@NullMarked
package io.davit.operator.runtime.reconcile.step;

import org.jspecify.annotations.NullMarked;
