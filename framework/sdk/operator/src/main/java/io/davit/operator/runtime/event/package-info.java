/** Kubernetes Events that report what an operator did and why. */
@NullMarked
package io.davit.operator.runtime.event;

import org.jspecify.annotations.NullMarked;
