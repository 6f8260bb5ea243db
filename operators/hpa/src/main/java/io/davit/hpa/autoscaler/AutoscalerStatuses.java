package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.MetricResult;
import io.davit.hpa.recording.HpaRecording;
import io.davit.hpa.recording.LoadSeries;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Derives the status of an Autoscaler, and decides which of its changes cannot wait. */
public final class AutoscalerStatuses {

    public static final Autoscaler.Status NONE = new Autoscaler.Status(null, null, null, null, null, null, null, null);

    private AutoscalerStatuses() {}

    /** Returns the status after a decision. */
    public static Autoscaler.Status afterDecision(
            Autoscaler.Spec spec,
            Autoscaler.Status before,
            AutoscalerDecision decision,
            boolean hasScaled,
            List<TriggerStatus> values,
            Instant now) {

        AutoscalerState state = hasScaled ? decision.stateAfterScaling(spec, now) : decision.state();
        DesiredReplicas measured = decision.hpaDecision();
        Map<String, LoadSeries> loads =
                new HashMap<>(AutoscalerState.parseRecording(before, now).load());
        loads.keySet()
                .retainAll(AutoscalerSpecs.asHpa(spec).getMetrics().stream()
                        .map(LoadSeries::metricId)
                        .toList());
        List<MetricStatus> metrics = List.of();
        if (measured != null) {
            loads.putAll(new HpaRecording(state.history(), loads)
                    .withDecision(measured, now)
                    .load());
            metrics = measured.metricResults().stream()
                    .limit(Math.max(0, measured.metricResults().size() - values.size()))
                    .filter(MetricResult.Proposed.class::isInstance)
                    .map(MetricResult::status)
                    .toList();
        }
        return new Autoscaler.Status(
                hasScaled ? decision.replicas() : decision.currentReplicas(),
                decision.replicas(),
                hasScaled ? now.truncatedTo(ChronoUnit.SECONDS) : before.lastScaleTime(),
                state.inactiveSince(),
                state.failingSince(),
                metrics.isEmpty() ? null : metrics,
                values.isEmpty() ? null : values,
                new HpaRecording(state.history(), loads).serialize());
    }

    /** Returns the status without a decision. It keeps only the history, so the timers restart. */
    public static Autoscaler.Status withoutDecision(Autoscaler.Status before) {
        return new Autoscaler.Status(null, null, before.lastScaleTime(), null, null, null, null, before.history());
    }

    /**
     * Returns whether the stored status has other replica counts or timers, or would let a new leader scale down too early.
     * That leader assumes that the last stored recommendation still held, so only a higher one must be stored.
     */
    public static boolean needsImmediateWrite(
            Autoscaler.Spec spec, Autoscaler.Status stored, Autoscaler.Status latest) {
        return !Objects.equals(stored.currentReplicas(), latest.currentReplicas())
                || !Objects.equals(stored.desiredReplicas(), latest.desiredReplicas())
                || !Objects.equals(stored.lastScaleTime(), latest.lastScaleTime())
                || !Objects.equals(stored.inactiveSince(), latest.inactiveSince())
                || !Objects.equals(stored.failingSince(), latest.failingSince())
                || latestRecommendation(spec, latest) > latestRecommendation(spec, stored);
    }

    /** Returns the last recommendation before stabilization. */
    public static int latestRecommendation(Autoscaler.Spec spec, Autoscaler.Status status) {
        return Math.min(
                spec.maxReplicas(),
                HpaRecording.parseHistory(status.history(), Instant.EPOCH).latestRecommendation());
    }
}
