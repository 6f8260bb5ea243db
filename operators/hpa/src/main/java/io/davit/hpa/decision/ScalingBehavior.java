package io.davit.hpa.decision;

import io.davit.hpa.decision.ScalingHistory.Recommendation;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicy;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies the stabilization windows and rate limits of {@code spec.behavior}, or the defaults if it is unset.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#configurable-scaling-behavior">Configurable
 *     scaling behavior</a>
 */
public final class ScalingBehavior {

    private static final HPAScalingPolicy DEFAULT_PERCENT_POLICY = new HPAScalingPolicy(15, "Percent", 100);
    private static final HPAScalingPolicy DEFAULT_PODS_POLICY = new HPAScalingPolicy(15, "Pods", 4);
    private static final Comparator<Recommendation> BY_REPLICAS = Comparator.comparingInt(Recommendation::replicas);

    private final @Nullable HorizontalPodAutoscalerBehavior behavior;
    private final HpaSettings settings;
    private final ScalingHistory history;
    private final Instant now;

    public ScalingBehavior(
            @Nullable HorizontalPodAutoscalerBehavior behavior,
            HpaSettings settings,
            ScalingHistory history,
            Instant now) {
        this.behavior = behavior;
        this.settings = settings;
        this.history = history;
        this.now = now;
    }

    /** Returns how long recommendations must be retained. */
    public static Duration recommendationRetention(
            @Nullable HorizontalPodAutoscalerBehavior behavior, HpaSettings settings) {
        int defaultValue = (int) settings.downscaleStabilization().toSeconds();
        return Duration.ofSeconds(
                behavior == null
                        ? defaultValue
                        : Math.max(
                                stabilizationWindowSeconds(behavior.getScaleUp(), 0),
                                stabilizationWindowSeconds(behavior.getScaleDown(), defaultValue)));
    }

    /** Applies the stabilization windows to prevent flapping. */
    public LimitedReplicas stabilize(int current, int desired) {
        int defaultValue = (int) settings.downscaleStabilization().toSeconds();
        Recommendation recommendation = new Recommendation(now, desired);
        if (behavior == null) {
            Instant cutoff = now.minusSeconds(defaultValue);
            Recommendation highest =
                    recentRecommendations(
                                    recommendation, each -> !each.timestamp().isBefore(cutoff))
                            .stream()
                            .max(BY_REPLICAS)
                            .orElse(recommendation);
            return highest.replicas() == desired
                    ? LimitedReplicas.readyForNewScale(
                            desired, "no higher recommendation in the last " + defaultValue + " s")
                    : LimitedReplicas.scaleDownStabilized(
                            desired, highest.replicas(), describeRecommendation("highest", defaultValue, highest));
        }
        int up = stabilizationWindowSeconds(behavior.getScaleUp(), 0);
        int down = stabilizationWindowSeconds(behavior.getScaleDown(), defaultValue);
        Recommendation lowest =
                recentRecommendations(recommendation, each -> each.timestamp().isAfter(now.minusSeconds(up))).stream()
                        .min(BY_REPLICAS)
                        .orElse(recommendation);
        Recommendation highest =
                recentRecommendations(recommendation, each -> each.timestamp().isAfter(now.minusSeconds(down))).stream()
                        .max(BY_REPLICAS)
                        .orElse(recommendation);
        int stable = Math.min(Math.max(current, lowest.replicas()), highest.replicas());
        return stable == desired
                ? LimitedReplicas.readyForNewScale(
                        desired, "no conflicting recommendation within the stabilization windows")
                : desired >= current
                        ? LimitedReplicas.scaleUpStabilized(
                                desired, stable, describeRecommendation("lowest", up, lowest))
                        : LimitedReplicas.scaleDownStabilized(
                                desired, stable, describeRecommendation("highest", down, highest));
    }

    /** Returns the scale-down stabilization window. */
    public Duration scaleDownWindow() {
        return Duration.ofSeconds(stabilizationWindowSeconds(behavior == null ? null : behavior.getScaleDown(), (int)
                settings.downscaleStabilization().toSeconds()));
    }

    private String describeRecommendation(String adjective, int seconds, Recommendation recommendation) {
        return "the %s recommendation in the last %d s is %d%s"
                .formatted(
                        adjective,
                        seconds,
                        recommendation.replicas(),
                        recommendation.timestamp().equals(now) ? "" : ", at " + recommendation.timestamp());
    }

    private List<Recommendation> recentRecommendations(
            Recommendation recommendation, Predicate<Recommendation> isRecent) {
        List<Recommendation> recent = new ArrayList<>();
        recent.add(recommendation);
        history.recommendations().stream().filter(isRecent).forEach(recent::add);
        return recent;
    }

    private static int stabilizationWindowSeconds(@Nullable HPAScalingRules rules, int fallback) {
        return rules == null || rules.getStabilizationWindowSeconds() == null
                ? fallback
                : rules.getStabilizationWindowSeconds();
    }

    /** Applies the replica bounds and rate limits. A limit never reverses the direction of a change. */
    public LimitedReplicas applyLimits(int current, int desired, int min, int max) {
        if (behavior == null) {
            int limit = Math.max(2 * current, 4);
            String reason =
                    "one step may scale up to twice the current replicas or to 4, whichever is greater: " + limit;
            if (desired < min) {
                return LimitedReplicas.tooFewReplicas(desired, min);
            }
            return desired <= Math.min(max, limit)
                    ? LimitedReplicas.withinRange(desired, reason)
                    : max > limit
                            ? LimitedReplicas.scaleUpLimit(desired, limit, reason)
                            : LimitedReplicas.tooManyReplicas(desired, max);
        }
        if (desired > current) {
            ReplicaBound bound = scaleUpBound(current, behavior.getScaleUp());
            int limit = Math.max(current, bound.replicas());
            return desired <= Math.min(max, limit)
                    ? LimitedReplicas.withinRange(desired, bound.reason())
                    : max > limit
                            ? LimitedReplicas.scaleUpLimit(desired, limit, bound.reason())
                            : LimitedReplicas.tooManyReplicas(desired, max);
        }
        if (desired < current) {
            ReplicaBound bound = scaleDownBound(current, behavior.getScaleDown());
            int limit = Math.min(current, bound.replicas());
            return desired >= Math.max(min, limit)
                    ? LimitedReplicas.withinRange(desired, bound.reason())
                    : min < limit
                            ? LimitedReplicas.scaleDownLimit(desired, limit, bound.reason())
                            : LimitedReplicas.tooFewReplicas(desired, min);
        }
        return LimitedReplicas.withinRange(desired, "there is no change to limit");
    }

    /** The replica count that a policy, or a set of policies, allows. */
    private record ReplicaBound(int replicas, String reason) {}

    private ReplicaBound scaleUpBound(int current, @Nullable HPAScalingRules rules) {
        List<ReplicaBound> bounds =
                policiesOrDefault(rules, List.of(DEFAULT_PODS_POLICY, DEFAULT_PERCENT_POLICY)).stream()
                        .map(policy -> {
                            int start = periodStartReplicas(current, policy);
                            return policyBound(
                                    policy,
                                    start,
                                    "Pods".equals(policy.getType())
                                            ? start + policy.getValue()
                                            : (int) Math.ceil(start * (1 + policy.getValue() / 100.0)));
                        })
                        .toList();
        return selectBound(current, rules, bounds, Comparator.comparingInt(ReplicaBound::replicas));
    }

    private ReplicaBound scaleDownBound(int current, @Nullable HPAScalingRules rules) {
        List<ReplicaBound> bounds = policiesOrDefault(rules, List.of(DEFAULT_PERCENT_POLICY)).stream()
                .map(policy -> {
                    int start = periodStartReplicas(current, policy);
                    return policyBound(
                            policy,
                            start,
                            "Pods".equals(policy.getType())
                                    ? start - policy.getValue()
                                    : (int) (start * (1 - policy.getValue() / 100.0)));
                })
                .toList();
        return selectBound(
                current,
                rules,
                bounds,
                Comparator.comparingInt(ReplicaBound::replicas).reversed());
    }

    /**
     * @param byChange orders the largest change last
     */
    private static ReplicaBound selectBound(
            int current,
            @Nullable HPAScalingRules rules,
            List<ReplicaBound> bounds,
            Comparator<ReplicaBound> byChange) {
        ReplicaBound none = new ReplicaBound(current, "the spec's selectPolicy is Disabled");
        return switch (rules == null || rules.getSelectPolicy() == null ? "Max" : rules.getSelectPolicy()) {
            case "Disabled" -> none;
            case "Min" -> bounds.stream().min(byChange).orElse(none);
            default -> bounds.stream().max(byChange).orElse(none);
        };
    }

    private static ReplicaBound policyBound(HPAScalingPolicy policy, int start, int replicas) {
        return new ReplicaBound(
                replicas,
                "%d %s in %d s, from %d: %d"
                        .formatted(
                                policy.getValue(),
                                "Pods".equals(policy.getType()) ? "pods" : "%",
                                policy.getPeriodSeconds(),
                                start,
                                replicas));
    }

    /** Returns the replica count at the start of the policy's period. */
    private int periodStartReplicas(int current, HPAScalingPolicy policy) {
        int seconds = policy.getPeriodSeconds();
        return current - history.replicasAdded(seconds, now) + history.replicasRemoved(seconds, now);
    }

    private static List<HPAScalingPolicy> policiesOrDefault(
            @Nullable HPAScalingRules rules, List<HPAScalingPolicy> defaults) {
        return rules == null || rules.getPolicies().isEmpty() ? defaults : rules.getPolicies();
    }

    /** Returns the longest policy period for a direction. */
    static int longestPeriodSeconds(@Nullable HPAScalingRules rules) {
        return policiesOrDefault(rules, List.of(DEFAULT_PERCENT_POLICY)).stream()
                .mapToInt(HPAScalingPolicy::getPeriodSeconds)
                .max()
                .orElse(0);
    }
}
