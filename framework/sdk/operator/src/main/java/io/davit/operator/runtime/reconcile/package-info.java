/** The reconciliation of one resource: argument resolution, handling of results, and requeueing. */
@NullMarked
package io.davit.operator.runtime.reconcile;

import org.jspecify.annotations.NullMarked;
