/** Work queues, requeue timers, backoff and cron schedules. */
@NullMarked
package io.davit.operator.runtime.schedule;

import org.jspecify.annotations.NullMarked;
