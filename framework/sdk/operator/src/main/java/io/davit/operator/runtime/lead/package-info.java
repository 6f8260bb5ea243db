/** Leader election among an operator's replicas. */
@NullMarked
package io.davit.operator.runtime.lead;

import org.jspecify.annotations.NullMarked;
