/** Runs operator methods on threads of their own, and reports the state of each call as a value. */
@NullMarked
package io.davit.operator.runtime.reconcile.call;

import org.jspecify.annotations.NullMarked;
