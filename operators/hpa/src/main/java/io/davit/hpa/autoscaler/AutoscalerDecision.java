package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The replica count that an Autoscaler chooses, and why.
 *
 * @param reason the reason for the replica count
 * @param hpaDecision the decision of the HPA algorithm; null if no metric was evaluated
 * @param adjustments one sentence for each rule that applies beyond the HPA algorithm, in order
 * @param activeReason the reason why the workload is active; null if it is inactive or that is unknown
 * @param failureMessage the reason why metrics are unavailable or incomplete; null if they work
 * @param scaleDownBlocker names the pods whose missing metrics prevent a scale-down; null if there are none
 * @param isFallback whether the fallback is in effect
 */
public record AutoscalerDecision(
        int currentReplicas,
        int replicas,
        String reason,
        @Nullable DesiredReplicas hpaDecision,
        List<String> adjustments,
        @Nullable String activeReason,
        @Nullable String failureMessage,
        @Nullable String scaleDownBlocker,
        boolean isFallback,
        AutoscalerState state) {

    public AutoscalerDecision {
        adjustments = List.copyOf(adjustments);
    }

    /** Decides for an Autoscaler that is not paused. */
    public static AutoscalerDecision of(
            Autoscaler.Spec spec,
            Workload workload,
            Metrics metrics,
            AutoscalerState state,
            HpaSettings settings,
            Instant now) {
        return new AutoscalerDecider(spec, workload, state, settings, now).decide(metrics);
    }

    /** Decides for a paused Autoscaler. Its cooldown and fallback timers restart when it is resumed. */
    public static AutoscalerDecision paused(Autoscaler.Spec spec, int current) {
        return new AutoscalerDecision(
                current,
                Objects.requireNonNullElse(spec.pausedReplicas(), current),
                "the Autoscaler is paused",
                null,
                List.of("The Autoscaler is paused: metrics are not evaluated."),
                null,
                null,
                null,
                false,
                AutoscalerState.NONE);
    }

    public boolean changesReplicas() {
        return replicas != currentReplicas;
    }

    /** Returns the state once the workload has been scaled, which counts toward the scaling policies. */
    public AutoscalerState stateAfterScaling(Autoscaler.Spec spec, Instant now) {
        // A workload that has just reached zero must be able to start again at the full rate.
        ScalingHistory history = replicas == 0
                ? ScalingHistory.NONE
                : state.history()
                        .withScaleEvent(
                                replicas - currentReplicas,
                                now,
                                AutoscalerSpecs.asHpa(spec).getBehavior());
        return new AutoscalerState(history, state.inactiveSince(), state.failingSince(), replicas);
    }
}
