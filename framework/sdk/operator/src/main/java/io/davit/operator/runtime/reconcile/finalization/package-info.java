/** Cleans up after a resource that is deleted or no longer matches the operator's selector. */
@NullMarked
package io.davit.operator.runtime.reconcile.finalization;

import org.jspecify.annotations.NullMarked;
