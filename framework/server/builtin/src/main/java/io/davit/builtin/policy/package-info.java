/** Strategies for PodDisruptionBudgets and PriorityClasses. */
@NullMarked
package io.davit.builtin.policy;

import org.jspecify.annotations.NullMarked;
