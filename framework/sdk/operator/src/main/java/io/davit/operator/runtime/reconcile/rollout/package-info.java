/** Paces the updates that restart pods and that no owner has asked for, so that a bad release breaks few resources. */
@NullMarked
package io.davit.operator.runtime.reconcile.rollout;

import org.jspecify.annotations.NullMarked;
