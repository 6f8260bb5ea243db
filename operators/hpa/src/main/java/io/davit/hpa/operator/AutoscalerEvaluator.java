package io.davit.hpa.operator;

import static io.davit.hpa.operator.Evaluation.ABLE_TO_SCALE;
import static io.davit.hpa.operator.Evaluation.condition;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.autoscaler.AutoscalerDecision;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.autoscaler.AutoscalerState;
import io.davit.hpa.autoscaler.AutoscalerStatuses;
import io.davit.hpa.autoscaler.TargetOwnership;
import io.davit.hpa.autoscaler.TriggerMetrics;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.scale.ScaleTarget;
import io.davit.hpa.trigger.TriggerReader;
import io.davit.operator.Events;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Gathers the inputs of an Autoscaler's decision, and carries it out. All state is kept in the status. */
record AutoscalerEvaluator(ClusterViews clusters, TriggerReader triggers, HpaSettings settings, MeterRegistry meters) {

    private static final Autoscaler.Status NONE = new Autoscaler.Status(null, null, null, null, null, null, null, null);

    Evaluation evaluate(Autoscaler autoscaler, Instant now, Events events) {
        long began = System.nanoTime();
        Evaluation evaluation = evaluate(clusters.of(autoscaler), autoscaler, now, events);
        evaluation
                .problem()
                .ifPresent(problem -> events.warning(autoscaler, problem.getReason(), problem.getMessage()));
        Timer.builder("davit.autoscaler.evaluation.duration")
                .description("Duration of an Autoscaler evaluation, by the reason of its error")
                .tag("error", evaluation.problem().map(Condition::getReason).orElse("none"))
                .register(meters)
                .record(Duration.ofNanos(System.nanoTime() - began));
        return evaluation;
    }

    private Evaluation evaluate(ClusterView cluster, Autoscaler autoscaler, Instant now, Events events) {
        Autoscaler.Spec spec = autoscaler.getSpec();
        Optional<String> rival = cluster.rival(autoscaler);
        if (rival.isPresent() && !spec.recommendOnly()) {
            return unable(
                    autoscaler,
                    "TargetConflict",
                    "%s also scales %s %s: delete it, or set spec.recommendOnly"
                            .formatted(
                                    rival.get(),
                                    spec.scaleTargetRef().kind(),
                                    spec.scaleTargetRef().name()));
        }
        boolean isPaused = AutoscalerSpecs.isPaused(autoscaler);
        // Triggers may be slow, so they are read first: the scale is then fresh when it is updated.
        List<TriggerStatus> values = isPaused
                ? List.of()
                : triggers.read(cluster.api(), autoscaler.getMetadata().getNamespace(), AutoscalerSpecs.triggers(spec));
        ScaleTarget target;
        try {
            target = ScaleTarget.read(cluster.api(), TargetOwnership.scalePath(autoscaler));
        } catch (KubernetesClientException e) {
            return unable(
                    autoscaler,
                    "FailedGetScale",
                    "cannot get %s: %s".formatted(TargetOwnership.scalePath(autoscaler), e.getMessage()));
        }
        AutoscalerDecision decision = isPaused
                ? AutoscalerDecision.paused(spec, target.replicas())
                : AutoscalerDecision.of(
                        spec,
                        cluster.workload(target),
                        new TriggerMetrics(values, cluster.metrics(), now),
                        AutoscalerState.of(autoscaler.getStatus(), now),
                        settings,
                        now);

        Condition able = carryOut(cluster, autoscaler, target, decision, events);
        boolean hasScaled = able.getReason().equals("SucceededRescale");
        return new Evaluation(
                AutoscalerStatuses.after(spec, previous(autoscaler), decision, hasScaled, values, now),
                Stream.concat(Stream.of(able), Evaluation.conditions(autoscaler, decision).stream())
                        .toList());
    }

    /** Scales the target if necessary, and returns the {@code AbleToScale} condition. */
    private static Condition carryOut(
            ClusterView cluster,
            Autoscaler autoscaler,
            ScaleTarget target,
            AutoscalerDecision decision,
            Events events) {
        String change = "New size: %d; reason: %s".formatted(decision.replicas(), decision.reason());
        if (autoscaler.getSpec().recommendOnly()) {
            if (decision.isChange() && !Objects.equals(previous(autoscaler).desiredReplicas(), decision.replicas())) {
                events.normal(autoscaler, "RecommendedRescale", change);
            }
            return condition(ABLE_TO_SCALE, true, "RecommendOnly", "the desired replica count is only reported");
        }
        if (!decision.isChange() || !cluster.mayStillScale(autoscaler)) {
            return condition(ABLE_TO_SCALE, true, "ReadyForNewScale", "the target's scale can be read");
        }
        try {
            target.scaleUnlessChanged(cluster.api(), decision.replicas());
        } catch (KubernetesClientException e) {
            return condition(ABLE_TO_SCALE, false, "FailedUpdateScale", change + "; error: " + e.getMessage());
        }
        events.normal(autoscaler, "SuccessfulRescale", change);
        return condition(ABLE_TO_SCALE, true, "SucceededRescale", change);
    }

    /** Keeps only the history: the other values would be outdated, and the timers must restart. */
    private static Evaluation unable(Autoscaler autoscaler, String reason, String message) {
        Autoscaler.Status before = previous(autoscaler);
        return new Evaluation(
                new Autoscaler.Status(null, null, before.lastScaleTime(), null, null, null, null, before.history()),
                List.of(condition(ABLE_TO_SCALE, false, reason, message)));
    }

    private static Autoscaler.Status previous(Autoscaler autoscaler) {
        return Objects.requireNonNullElse(autoscaler.getStatus(), NONE);
    }
}
