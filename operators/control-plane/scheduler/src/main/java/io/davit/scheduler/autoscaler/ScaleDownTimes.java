package io.davit.scheduler.autoscaler;

import java.time.Duration;

/**
 * When groups shrink. The names are those of Cluster Autoscaler's flags.
 *
 * @param unneededTime how long a node has to be idle
 * @param delayAfterAdd how long after a node was added none is removed
 */
public record ScaleDownTimes(Duration unneededTime, Duration delayAfterAdd) {

    public static final ScaleDownTimes USUAL = new ScaleDownTimes(Duration.ofMinutes(10), Duration.ofMinutes(10));
}
