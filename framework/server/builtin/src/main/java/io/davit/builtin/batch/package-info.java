/** Strategies for Jobs and CronJobs. */
@NullMarked
package io.davit.builtin.batch;

import org.jspecify.annotations.NullMarked;
