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
import io.davit.hpa.decision.Workload;
import io.davit.hpa.reading.TriggerReader;
import io.davit.hpa.scale.ScaleTarget;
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
import org.jspecify.annotations.Nullable;

/** Gathers the inputs of an Autoscaler's decision, and carries it out. */
record AutoscalerEvaluator(
        ClusterView cluster, AutoscalerFinalizer deletion, TriggerReader triggerReader, HpaSettings settings) {

    /** The annotation that pauses any resource of a Davit operator. Unlike {@code spec.paused}, it makes it unready. */
    private static final String PAUSED_ANNOTATION = "davit.io/paused";

    /**
     * @param before the result of the previous evaluation
     * @param lastEvaluation its time, or the epoch if another process made it
     */
    Evaluation evaluate(Autoscaler autoscaler, Autoscaler.Status before, Instant lastEvaluation, Instant now) {
        Optional<String> readError = ClusterClient.readError(autoscaler);
        if (readError.isPresent()) {
            return unableToScale(before, Evaluation.UNREADABLE_REASON, readError.get())
                    .withAvailability(null, false);
        }
        try {
            return prepare(autoscaler, before)
                    .map(failed -> withAvailability(failed, autoscaler, findWorkload(autoscaler)))
                    .orElseGet(() -> scale(autoscaler, before, lastEvaluation, now));
        } catch (RuntimeException e) {
            return withAvailability(
                    unableToScale(before, "FailedEvaluation", Messages.describe(e)),
                    autoscaler,
                    findWorkload(autoscaler));
        }
    }

    /** Whoever pauses an Autoscaler has chosen to let the work wait. */
    private static Evaluation withAvailability(
            Evaluation evaluation, Autoscaler autoscaler, @Nullable Workload workload) {
        return isReconciliationPaused(autoscaler) || AutoscalerSpecs.isPaused(autoscaler)
                ? evaluation
                : evaluation.withAvailability(workload, autoscaler.getSpec().minReplicas() == 0);
    }

    private static boolean isReconciliationPaused(Autoscaler autoscaler) {
        Map<String, String> annotations = autoscaler.getMetadata().getAnnotations();
        return annotations != null && "true".equals(annotations.get(PAUSED_ANNOTATION));
    }

    private @Nullable Workload findWorkload(Autoscaler autoscaler) {
        try {
            return cluster.toWorkload(cluster.readTarget(autoscaler));
        } catch (RuntimeException e) {
            return null; // the evaluation reports an earlier failure
        }
    }

    /** Checks the Autoscaler and updates its finalizer. Returns a result if that keeps it from scaling. */
    private Optional<Evaluation> prepare(Autoscaler autoscaler, Autoscaler.Status before) {
        List<String> errors = AutoscalerValidation.validate(autoscaler.getSpec());
        if (!errors.isEmpty()) {
            return Optional.of(unableToScale(before, Evaluation.INVALID_SPEC_REASON, String.join("; ", errors)));
        }
        if (isReconciliationPaused(autoscaler)) {
            return Optional.of(unableToScale(
                    before,
                    Evaluation.RECONCILIATION_PAUSED_REASON,
                    "reconciliation is paused; remove the annotation " + PAUSED_ANNOTATION));
        }
        if (cluster.isNamespaceForbidden(autoscaler)) {
            return Optional.of(unableToScale(
                    before, "Forbidden", "the operator may not watch the HPAs and Autoscalers of this namespace"));
        }
        try {
            deletion.syncFinalizer(autoscaler);
        } catch (KubernetesClientException e) {
            return Optional.of(unableToScale(before, "FailedUpdateFinalizer", String.valueOf(e.getMessage())));
        }
        Autoscaler.Spec spec = autoscaler.getSpec();
        Optional<String> conflicting = cluster.findConflictingOwner(autoscaler);
        if (conflicting.isPresent() && !spec.recommendOnly()) {
            return Optional.of(unableToScale(
                    before,
                    "TargetConflict",
                    "%s also scales %s %s: delete it, or set spec.recommendOnly"
                            .formatted(
                                    conflicting.get(),
                                    spec.scaleTargetRef().kind(),
                                    spec.scaleTargetRef().name())));
        }
        return Optional.empty();
    }

    private Evaluation scale(Autoscaler autoscaler, Autoscaler.Status before, Instant lastEvaluation, Instant now) {
        Autoscaler.Spec spec = autoscaler.getSpec();
        boolean isPaused = AutoscalerSpecs.isPaused(autoscaler);
        // Triggers may be slow, so they are read first: the scale is then fresh when it is updated.
        List<TriggerStatus> values = isPaused
                ? List.of()
                : triggerReader.read(
                        cluster.api(), autoscaler.getMetadata().getNamespace(), AutoscalerSpecs.triggers(spec));
        ScaleTarget target;
        try {
            target = cluster.readTarget(autoscaler);
        } catch (KubernetesClientException e) {
            String message = "cannot get %s: %s".formatted(TargetOwnership.scalePath(autoscaler), e.getMessage());
            return withAvailability(unableToScale(before, "FailedGetScale", message), autoscaler, null);
        }
        Workload workload = cluster.toWorkload(target);
        AutoscalerDecision decision = isPaused
                ? AutoscalerDecision.paused(spec, target.replicas())
                : AutoscalerDecision.of(
                        spec,
                        workload,
                        new TriggerMetrics(values, cluster.metrics(), now),
                        AutoscalerState.of(before, now).resume(spec, lastEvaluation, now),
                        settings,
                        now);

        Condition ableToScale = decision.changesReplicas()
                ? cluster.withScalePermit(autoscaler, () -> applyDecision(autoscaler, before, target, decision))
                : applyDecision(autoscaler, before, target, decision);
        boolean hasScaled = ableToScale.getReason().equals("SucceededRescale");
        Evaluation evaluation = new Evaluation(
                AutoscalerStatuses.afterDecision(spec, before, decision, hasScaled, values, now),
                Stream.concat(Stream.of(ableToScale), Evaluation.conditionsFor(autoscaler, decision, values).stream())
                        .toList());
        return withAvailability(evaluation, autoscaler, workload);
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
