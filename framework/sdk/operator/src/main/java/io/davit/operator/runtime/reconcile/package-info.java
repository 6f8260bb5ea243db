/** One reconciliation of a resource, which starts in {@code Reconciliation} and has its features in the subpackages. */
@NullMarked
package io.davit.operator.runtime.reconcile;

import org.jspecify.annotations.NullMarked;
