/** Spares a reconciliation that only watch events have caused the work whose inputs are unchanged. */
@NullMarked
package io.davit.operator.runtime.reconcile.reuse;

import org.jspecify.annotations.NullMarked;
