package io.davit.hpa.decision;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replica count proposed for one metric, and how it was calculated.
 *
 * @param utilization the usage as a percentage of requests, for a utilization target
 * @param milli the measured value in milli-units
 * @param ratio the ratio of the measured value to the target
 * @param conservativeRatio the ratio recalculated for unready pods and pods without metrics; null if there are none
 * @param multiplier the number of pods or replicas that the ratio was multiplied by
 * @param assumptions the usage assumed for pods that did not count, in milli-units
 */
public record Proposal(
        int replicas,
        @Nullable Integer utilization,
        long milli,
        double ratio,
        @Nullable Double conservativeRatio,
        int multiplier,
        Rule rule,
        Map<String, Long> assumptions) {

    /** The rule that determined the proposal. */
    public enum Rule {
        /** The replica count is proportional to the ratio. */
        PROPORTION,
        /** The ratio is within the tolerance, so nothing changes. */
        TOLERANCE,
        /** Pods that did not count could reverse the direction, so nothing changes. */
        TURNED,
        /** The value is divided by the per-replica target. */
        SHARED,
        /** No more replicas can share the load. */
        CAPPED,
        /** Safe mode: no scale-down while pods lack metrics. */
        MISSING,
        /** Safe mode: no pod has been ready for a minute. */
        UNSETTLED
    }

    Proposal withMilli(long measured) {
        return new Proposal(replicas, utilization, measured, ratio, conservativeRatio, multiplier, rule, assumptions);
    }

    Proposal cappedAt(int maxReplicas) {
        return replicas <= maxReplicas
                ? this
                : new Proposal(
                        maxReplicas,
                        utilization,
                        milli,
                        ratio,
                        conservativeRatio,
                        multiplier,
                        Rule.CAPPED,
                        assumptions);
    }
}
