package io.davit.hpa.decision;

import java.time.Duration;

/**
 * The equivalents of kube-controller-manager's HPA flags.
 *
 * @param tolerance the maximum deviation of a ratio from 1 that does not trigger scaling
 * @param downscaleStabilization the scale-down stabilization window for HPAs that do not set their own
 * @param cpuInitializationPeriod the period after pod start during which CPU samples may be skipped
 * @param initialReadinessDelay the period after pod start during which a pod that has never been ready counts as starting
 */
public record HpaSettings(
        double tolerance,
        Duration downscaleStabilization,
        Duration cpuInitializationPeriod,
        Duration initialReadinessDelay) {

    /** The interval at which an HPA is evaluated. */
    public static final Duration SYNC_PERIOD = Duration.ofSeconds(15);

    public static final HpaSettings DEFAULT =
            new HpaSettings(0.1, Duration.ofMinutes(5), Duration.ofMinutes(5), Duration.ofSeconds(30));
}
