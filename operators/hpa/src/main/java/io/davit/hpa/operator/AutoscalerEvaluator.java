package io.davit.hpa.operator;

import static io.davit.hpa.operator.Evaluation.ABLE_TO_SCALE_CONDITION;
import static io.davit.hpa.operator.Evaluation.condition;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.autoscaler.AutoscalerDecision;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.autoscaler.AutoscalerState;
import io.davit.hpa.autoscaler.AutoscalerStatuses;
import io.davit.hpa.autoscaler.AutoscalerValidation;
import io.davit.hpa.autoscaler.TargetOwnership;
import io.davit.hpa.autoscaler.TriggerMetrics;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.scale.ScaleTarget;
import io.davit.hpa.trigger.TriggerReader;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.Messages;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Gathers the inputs of an Autoscaler's decision, and carries it out. */
record AutoscalerEvaluator(
        ClusterView cluster, AutoscalerFinalizer deletion, TriggerReader triggerReader, HpaSettings settings) {

    /** The annotation that pauses any resource of a Davit operator. Unlike {@code spec.paused}, it makes it unready. */
    private static final String PAUSED_ANNOTATION = "davit.io/paused";

    /**
     * @param before the result of the previous evaluation
     */
    Evaluation evaluate(Autoscaler autoscaler, Autoscaler.Status before, Instant now) {
        try {
            return validateAndScale(autoscaler, before, now);
        } catch (RuntimeException e) {
            return unableToScale(before, "FailedEvaluation", Messages.describe(e));
        }
    }

    private Evaluation validateAndScale(Autoscaler autoscaler, Autoscaler.Status before, Instant now) {
        Optional<String> readError = ClusterClient.readError(autoscaler);
        if (readError.isPresent()) {
            return unableToScale(before, Evaluation.UNREADABLE_REASON, readError.get());
        }
        List<String> errors = AutoscalerValidation.validate(autoscaler.getSpec());
        if (!errors.isEmpty()) {
            return unableToScale(before, Evaluation.INVALID_SPEC_REASON, String.join("; ", errors));
        }
        Map<String, String> annotations = autoscaler.getMetadata().getAnnotations();
        if (annotations != null && "true".equals(annotations.get(PAUSED_ANNOTATION))) {
            return unableToScale(
                    before,
                    Evaluation.RECONCILIATION_PAUSED_REASON,
                    "reconciliation is paused; remove the annotation " + PAUSED_ANNOTATION);
        }
        if (cluster.isNamespaceForbidden(autoscaler)) {
            return unableToScale(
                    before, "Forbidden", "the operator may not watch the HPAs and Autoscalers of this namespace");
        }
        try {
            deletion.syncFinalizer(autoscaler);
        } catch (KubernetesClientException e) {
            return unableToScale(before, "FailedUpdateFinalizer", String.valueOf(e.getMessage()));
        }
        return scale(autoscaler, before, now);
    }

    private Evaluation scale(Autoscaler autoscaler, Autoscaler.Status before, Instant now) {
        Autoscaler.Spec spec = autoscaler.getSpec();
        Optional<String> conflicting = cluster.findConflictingOwner(autoscaler);
        if (conflicting.isPresent() && !spec.recommendOnly()) {
            return unableToScale(
                    before,
                    "TargetConflict",
                    "%s also scales %s %s: delete it, or set spec.recommendOnly"
                            .formatted(
                                    conflicting.get(),
                                    spec.scaleTargetRef().kind(),
                                    spec.scaleTargetRef().name()));
        }
        boolean isPaused = AutoscalerSpecs.isPaused(autoscaler);
        // Triggers may be slow, so they are read first: the scale is then fresh when it is updated.
        List<TriggerStatus> values = isPaused
                ? List.of()
                : triggerReader.read(
                        cluster.api(), autoscaler.getMetadata().getNamespace(), AutoscalerSpecs.triggers(spec));
        ScaleTarget target;
        try {
            target = cluster.scaleLimiter(autoscaler)
                    .call(() -> ScaleTarget.read(cluster.api(), TargetOwnership.scalePath(autoscaler)));
        } catch (KubernetesClientException e) {
            return unableToScale(
                    before,
                    "FailedGetScale",
                    "cannot get %s: %s".formatted(TargetOwnership.scalePath(autoscaler), e.getMessage()));
        }
        AutoscalerDecision decision = isPaused
                ? AutoscalerDecision.paused(spec, target.replicas())
                : AutoscalerDecision.of(
                        spec,
                        cluster.toWorkload(target),
                        new TriggerMetrics(values, cluster.metrics(), now),
                        AutoscalerState.of(before, now),
                        settings,
                        now);

        Condition ableToScale = decision.changesReplicas()
                ? cluster.scaleLimiter(autoscaler).call(() -> applyDecision(autoscaler, before, target, decision))
                : applyDecision(autoscaler, before, target, decision);
        boolean hasScaled = ableToScale.getReason().equals("SucceededRescale");
        return new Evaluation(
                AutoscalerStatuses.afterDecision(spec, before, decision, hasScaled, values, now),
                Stream.concat(Stream.of(ableToScale), Evaluation.conditionsFor(autoscaler, decision, values).stream())
                        .toList());
    }

    /** Scales the target if necessary, and returns the {@code AbleToScale} condition. */
    private Condition applyDecision(
            Autoscaler autoscaler, Autoscaler.Status before, ScaleTarget target, AutoscalerDecision decision) {
        String change = "New size: %d; reason: %s".formatted(decision.replicas(), decision.reason());
        if (autoscaler.getSpec().recommendOnly()) {
            if (decision.changesReplicas() && !Objects.equals(before.desiredReplicas(), decision.replicas())) {
                cluster.events().normal(autoscaler, "RecommendedRescale", change);
            }
            return condition(
                    ABLE_TO_SCALE_CONDITION, true, "RecommendOnly", "the desired replica count is only reported");
        }
        if (!decision.changesReplicas() || !cluster.canStillScale(autoscaler)) {
            return condition(ABLE_TO_SCALE_CONDITION, true, "ReadyForNewScale", "the target's scale can be read");
        }
        try {
            target.scaleWithConflictRetry(cluster.api(), decision.replicas());
        } catch (KubernetesClientException e) {
            return condition(
                    ABLE_TO_SCALE_CONDITION, false, "FailedUpdateScale", change + "; error: " + e.getMessage());
        }
        cluster.events().normal(autoscaler, "SuccessfulRescale", change);
        return condition(ABLE_TO_SCALE_CONDITION, true, "SucceededRescale", change);
    }

    private static Evaluation unableToScale(Autoscaler.Status before, String reason, String message) {
        return new Evaluation(
                AutoscalerStatuses.withoutDecision(before),
                List.of(condition(ABLE_TO_SCALE_CONDITION, false, reason, message)));
    }
}
