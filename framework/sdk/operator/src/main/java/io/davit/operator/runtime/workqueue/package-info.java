/** Work queues, requeue timers and backoff. */
@NullMarked
package io.davit.operator.runtime.workqueue;

import org.jspecify.annotations.NullMarked;
