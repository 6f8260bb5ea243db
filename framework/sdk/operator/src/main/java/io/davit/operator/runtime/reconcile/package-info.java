/** One reconcile of one resource: what its operator's methods are given, what becomes of their results, and when to come back. */
@NullMarked
package io.davit.operator.runtime.reconcile;

import org.jspecify.annotations.NullMarked;
