package io.davit.hpa.decision;

/**
 * A replica count after a limit was applied.
 *
 * @param before the count without the limit
 * @param reason the condition's reason
 * @param message the condition's message
 * @param because the limit's inputs, for explanations
 */
public record LimitedReplicas(Rule rule, int before, int replicas, String reason, String message, String because) {

    /** The limits, in the order they are applied. */
    public enum Rule {
        STABILIZATION("AbleToScale"),
        LIMITS("ScalingLimited");

        private final String condition;

        Rule(String condition) {
            this.condition = condition;
        }

        String condition() {
            return condition;
        }
    }

    public boolean applied() {
        return replicas != before;
    }

    Condition condition() {
        return new Condition(rule.condition(), rule == Rule.STABILIZATION || applied(), reason, message);
    }

    static LimitedReplicas stable(int replicas, String because) {
        return new LimitedReplicas(
                Rule.STABILIZATION,
                replicas,
                replicas,
                "ReadyForNewScale",
                "recommended size matches current size",
                because);
    }

    static LimitedReplicas heldUp(int before, int replicas, String because) {
        return new LimitedReplicas(
                Rule.STABILIZATION,
                before,
                replicas,
                "ScaleDownStabilized",
                "recent recommendations were higher than current one, applying the highest recent recommendation",
                because);
    }

    static LimitedReplicas heldDown(int before, int replicas, String because) {
        return new LimitedReplicas(
                Rule.STABILIZATION,
                before,
                replicas,
                "ScaleUpStabilized",
                "recent recommendations were lower than current one, applying the lowest recent recommendation",
                because);
    }

    static LimitedReplicas inRange(int replicas, String because) {
        return limit(
                replicas, replicas, "DesiredWithinRange", "the desired count is within the acceptable range", because);
    }

    static LimitedReplicas tooFew(int before, int least) {
        return limit(
                before,
                least,
                "TooFewReplicas",
                "the desired replica count is less than the minimum replica count",
                "the spec's minReplicas is " + least);
    }

    static LimitedReplicas tooMany(int before, int most) {
        return limit(
                before,
                most,
                "TooManyReplicas",
                "the desired replica count is more than the maximum replica count",
                "the spec's maxReplicas is " + most);
    }

    static LimitedReplicas upTo(int before, int most, String because) {
        return limit(
                before,
                most,
                "ScaleUpLimit",
                "the desired replica count is increasing faster than the maximum scale rate",
                because);
    }

    static LimitedReplicas downTo(int before, int least, String because) {
        return limit(
                before,
                least,
                "ScaleDownLimit",
                "the desired replica count is decreasing faster than the maximum scale rate",
                because);
    }

    private static LimitedReplicas limit(int before, int replicas, String reason, String message, String because) {
        return new LimitedReplicas(Rule.LIMITS, before, replicas, reason, message, because);
    }
}
