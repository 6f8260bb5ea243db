package io.davit.hpa.decision;

/**
 * A replica count after a limit was applied.
 *
 * @param unlimitedReplicas the count without the limit
 * @param reason the condition's reason
 * @param message the condition's message
 * @param explanation the limit's inputs, for explanations
 */
public record LimitedReplicas(
        LimitType rule, int unlimitedReplicas, int replicas, String reason, String message, String explanation) {

    /** The limits, in the order they are applied. */
    public enum LimitType {
        STABILIZATION("AbleToScale"),
        LIMITS("ScalingLimited");

        private final String conditionType;

        LimitType(String conditionType) {
            this.conditionType = conditionType;
        }

        String conditionType() {
            return conditionType;
        }
    }

    public boolean isLimited() {
        return replicas != unlimitedReplicas;
    }

    Condition condition() {
        return new Condition(rule.conditionType(), rule == LimitType.STABILIZATION || isLimited(), reason, message);
    }

    static LimitedReplicas readyForNewScale(int replicas, String explanation) {
        return new LimitedReplicas(
                LimitType.STABILIZATION,
                replicas,
                replicas,
                "ReadyForNewScale",
                "recommended size matches current size",
                explanation);
    }

    static LimitedReplicas scaleDownStabilized(int before, int replicas, String explanation) {
        return new LimitedReplicas(
                LimitType.STABILIZATION,
                before,
                replicas,
                "ScaleDownStabilized",
                "recent recommendations were higher than current one, applying the highest recent recommendation",
                explanation);
    }

    static LimitedReplicas scaleUpStabilized(int before, int replicas, String explanation) {
        return new LimitedReplicas(
                LimitType.STABILIZATION,
                before,
                replicas,
                "ScaleUpStabilized",
                "recent recommendations were lower than current one, applying the lowest recent recommendation",
                explanation);
    }

    static LimitedReplicas withinRange(int replicas, String explanation) {
        return limit(
                replicas,
                replicas,
                "DesiredWithinRange",
                "the desired count is within the acceptable range",
                explanation);
    }

    static LimitedReplicas tooFewReplicas(int before, int min) {
        return limit(
                before,
                min,
                "TooFewReplicas",
                "the desired replica count is less than the minimum replica count",
                "the spec's minReplicas is " + min);
    }

    static LimitedReplicas tooManyReplicas(int before, int max) {
        return limit(
                before,
                max,
                "TooManyReplicas",
                "the desired replica count is more than the maximum replica count",
                "the spec's maxReplicas is " + max);
    }

    static LimitedReplicas scaleUpLimit(int before, int max, String explanation) {
        return limit(
                before,
                max,
                "ScaleUpLimit",
                "the desired replica count is increasing faster than the maximum scale rate",
                explanation);
    }

    static LimitedReplicas scaleDownLimit(int before, int min, String explanation) {
        return limit(
                before,
                min,
                "ScaleDownLimit",
                "the desired replica count is decreasing faster than the maximum scale rate",
                explanation);
    }

    private static LimitedReplicas limit(int before, int replicas, String reason, String message, String explanation) {
        return new LimitedReplicas(LimitType.LIMITS, before, replicas, reason, message, explanation);
    }
}
