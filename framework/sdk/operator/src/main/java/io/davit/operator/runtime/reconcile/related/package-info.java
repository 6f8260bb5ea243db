/** Resolves and watches the objects that {@code @Related} methods reference. */
@NullMarked
package io.davit.operator.runtime.reconcile.related;

import org.jspecify.annotations.NullMarked;
