/** Starts Jobs at the times that CronJobs say. */
@NullMarked
package io.davit.controllers.workloads.cronjobs;

import org.jspecify.annotations.NullMarked;
