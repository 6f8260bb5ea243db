/** Plans and applies the changes of {@code @Desired} methods, and the deletion of objects that are no longer desired. */
@NullMarked
package io.davit.operator.runtime.reconcile.dependent;

import org.jspecify.annotations.NullMarked;
