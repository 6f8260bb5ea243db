/** The state machine of {@code @Task} methods, and its record in the resource's conditions. */
@NullMarked
package io.davit.operator.runtime.reconcile.task;

import org.jspecify.annotations.NullMarked;
