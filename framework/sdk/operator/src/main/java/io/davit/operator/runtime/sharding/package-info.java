/** Distributes an operator's resources among its replicas. */
@NullMarked
package io.davit.operator.runtime.sharding;

import org.jspecify.annotations.NullMarked;
