/** Reads how schedulers are configured, in the form of kube-scheduler's configuration file. */
@NullMarked
package io.davit.scheduler.configuration;

import org.jspecify.annotations.NullMarked;
