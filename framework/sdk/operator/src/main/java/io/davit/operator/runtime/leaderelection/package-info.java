/** Leader election among an operator's replicas. */
@NullMarked
package io.davit.operator.runtime.leaderelection;

import org.jspecify.annotations.NullMarked;
