/** Cron schedules, as Kubernetes validates and runs them. */
@NullMarked
package io.davit.model.cron;

import org.jspecify.annotations.NullMarked;
