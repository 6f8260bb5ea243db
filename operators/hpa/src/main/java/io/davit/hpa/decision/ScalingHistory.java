package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recent scaling history needed for stabilization and rate limits.
 *
 * @param recommendations recommendations before stabilization; each is kept only while no later one is as high, or no
 *     later one as low
 * @param scaleEvents the scale events caused by this HPA
 */
public record ScalingHistory(List<Recommendation> recommendations, List<ScaleEvent> scaleEvents) {

    public static final ScalingHistory NONE = new ScalingHistory(List.of(), List.of());

    public ScalingHistory {
        recommendations = List.copyOf(recommendations);
        scaleEvents = List.copyOf(scaleEvents);
    }

    /** A replica count that the metrics recommended. */
    public record Recommendation(Instant timestamp, int replicas) {

        private Recommendation postponedBy(Duration delay, Instant now) {
            return new Recommendation(timestamp.isBefore(now.minus(delay)) ? timestamp.plus(delay) : now, replicas);
        }
    }

    /**
     * @param replicaDelta the number of replicas added; negative if removed
     */
    public record ScaleEvent(Instant timestamp, int replicaDelta) {}

    /**
     * Approximates the history from an HPA's status, which shows only whether a recent recommendation was higher or
     * lower.
     */
    public static ScalingHistory ofStatus(@Nullable HorizontalPodAutoscalerStatus status, Instant now) {
        if (status == null || status.getDesiredReplicas() == null) {
            return NONE;
        }
        boolean isHeld = status.getConditions().stream()
                .map(HorizontalPodAutoscalerCondition::getReason)
                .anyMatch(reason -> "ScaleDownStabilized".equals(reason) || "ScaleUpStabilized".equals(reason));
        return isHeld
                ? new ScalingHistory(List.of(new Recommendation(now, status.getDesiredReplicas())), List.of())
                : NONE;
    }

    /**
     * Returns a copy with a new recommendation.
     *
     * @param retention how long recommendations are retained
     */
    public ScalingHistory withRecommendation(int replicas, Instant now, Duration retention) {
        List<Recommendation> retained = new ArrayList<>();
        int max = replicas;
        int min = replicas;
        for (Recommendation each : recommendations.reversed()) {
            if (!each.timestamp().isBefore(now.minus(retention)) && (each.replicas() > max || each.replicas() < min)) {
                retained.addFirst(each);
                max = Math.max(max, each.replicas());
                min = Math.min(min, each.replicas());
            }
        }
        retained.add(new Recommendation(now, replicas));
        return new ScalingHistory(retained, scaleEvents);
    }

    /**
     * Returns a copy with a scale event, which is recorded only for the policies of {@code spec.behavior}. It replaces
     * an event in the same direction that is older than all of that direction's policy periods.
     */
    public ScalingHistory withScaleEvent(int delta, Instant now, @Nullable HorizontalPodAutoscalerBehavior behavior) {
        if (behavior == null) {
            return this;
        }
        int longestPeriod =
                ScalingBehavior.longestPeriodSeconds(delta > 0 ? behavior.getScaleUp() : behavior.getScaleDown());
        List<ScaleEvent> all = new ArrayList<>(scaleEvents);
        for (int i = all.size() - 1; i >= 0; i--) {
            ScaleEvent old = all.get(i);
            if (old.replicaDelta() > 0 == delta > 0 && old.timestamp().isBefore(now.minusSeconds(longestPeriod))) {
                all.remove(i);
                break;
            }
        }
        all.add(new ScaleEvent(now, delta));
        return new ScalingHistory(recommendations, all);
    }

    /**
     * Returns a copy for which a time without readings does not count toward the scale-down window. Recommendations below
     * the latest one still expire, because they only delay a scale-up.
     */
    public ScalingHistory extendedBy(Duration unobserved, Instant now) {
        int latest = latestRecommendation();
        return new ScalingHistory(
                recommendations.stream()
                        .map(each -> each.replicas() < latest ? each : each.postponedBy(unobserved, now))
                        .toList(),
                scaleEvents);
    }

    /** Returns the latest recommendation, or 0 if there is none. */
    public int latestRecommendation() {
        return recommendations.isEmpty() ? 0 : recommendations.getLast().replicas();
    }

    /** Returns the number of replicas added within the given period. */
    int replicasAdded(int seconds, Instant now) {
        return sumReplicaChanges(seconds, now, 1);
    }

    /** Returns the number of replicas removed within the given period. */
    int replicasRemoved(int seconds, Instant now) {
        return sumReplicaChanges(seconds, now, -1);
    }

    private int sumReplicaChanges(int seconds, Instant now, int sign) {
        Instant cutoff = now.minusSeconds(seconds);
        return scaleEvents.stream()
                .filter(change -> change.timestamp().isAfter(cutoff))
                .mapToInt(change -> Math.max(0, sign * change.replicaDelta()))
                .sum();
    }
}
