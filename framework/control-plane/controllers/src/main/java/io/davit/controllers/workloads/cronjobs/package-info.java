/** The CronJob controller. */
@NullMarked
package io.davit.controllers.workloads.cronjobs;

import org.jspecify.annotations.NullMarked;
