/** Selects a node for a pod, and the victims if preemption is needed. */
@NullMarked
package io.davit.scheduler.decision;

import org.jspecify.annotations.NullMarked;
