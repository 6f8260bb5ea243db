/** Decides which cluster holds the objects of a method, and connects an operator to its targets. */
@NullMarked
package io.davit.operator.runtime.reconcile.placement;

import org.jspecify.annotations.NullMarked;
