/** Parses kube-scheduler's configuration file. */
@NullMarked
package io.davit.scheduler.configuration;

import org.jspecify.annotations.NullMarked;
