package io.davit.operator.runtime.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for alerts and dashboards.
 *
 * @param installation The label of the metric davit_operator_info, by which alerts and dashboards find the replicas of
 *     this installation. The chart sets it. Defaults to the application's name.
 */
@ConfigurationProperties("davit.operator.monitoring")
record MonitoringProperties(@Nullable String installation) {}
