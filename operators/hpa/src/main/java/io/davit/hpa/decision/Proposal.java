package io.davit.hpa.decision;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replica count proposed for one metric, and how it was calculated.
 *
 * @param utilization the usage as a percentage of requests, for a utilization target
 * @param milliValue the measured value in milli-units
 * @param ratio the ratio of the measured value to the target
 * @param conservativeRatio the ratio recalculated for unready pods and pods without metrics; null if there are none
 * @param multiplier the number of pods or replicas that the ratio was multiplied by
 * @param assumedUsage the usage assumed for pods that did not count, in milli-units
 */
public record Proposal(
        int replicas,
        @Nullable Integer utilization,
        long milliValue,
        double ratio,
        @Nullable Double conservativeRatio,
        int multiplier,
        Rule rule,
        Map<String, Long> assumedUsage) {

    /** The rule that determined the proposal. */
    public enum Rule {
        /** The replica count is proportional to the ratio. */
        PROPORTIONAL,
        /** The ratio is within the tolerance, so nothing changes. */
        TOLERANCE,
        /** Pods that did not count could reverse the direction, so nothing changes. */
        DIRECTION_REVERSED,
        /** The value is divided by the per-replica target. */
        AVERAGE_VALUE,
        /** No more replicas can share the load. */
        CAPPED,
        /** Safe mode: no scale-down while pods lack metrics. */
        MISSING_METRICS,
        /** Safe mode: no pod has been ready for a minute. */
        WARMING_UP
    }

    Proposal withMilliValue(long measured) {
        return new Proposal(replicas, utilization, measured, ratio, conservativeRatio, multiplier, rule, assumedUsage);
    }

    Proposal cappedAt(int maxReplicas) {
        return replicas <= maxReplicas
                ? this
                : new Proposal(
                        maxReplicas,
                        utilization,
                        milliValue,
                        ratio,
                        conservativeRatio,
                        multiplier,
                        Rule.CAPPED,
                        assumedUsage);
    }
}
