package io.davit.scheduler.autoscaler;

import java.time.Duration;

/**
 * The scale-down delays, named after Cluster Autoscaler's flags.
 *
 * @param unneededTime how long a node must be unneeded before it is removed
 * @param delayAfterAdd how long scale-down is suspended after a scale-up
 */
public record ScaleDownDelays(Duration unneededTime, Duration delayAfterAdd) {

    public static final ScaleDownDelays DEFAULT = new ScaleDownDelays(Duration.ofMinutes(10), Duration.ofMinutes(10));
}
