package io.davit.hpa;

import io.davit.hpa.decision.Condition;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaConditions;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Workload;
import io.davit.hpa.recording.HpaRecording;
import io.davit.hpa.scale.ScaleTarget;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles one HorizontalPodAutoscaler and holds its scaling history. */
final class HpaReconciler {

    private static final Logger LOG = LoggerFactory.getLogger(HpaReconciler.class);
    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final String EVENT_SOURCE = "horizontal-pod-autoscaler";

    private final AutoscalerContext context;
    private final HpaSettings settings;
    private final String uid;
    private final Key key;
    private HpaRecording recording;
    private Instant nextSyncTime = Instant.MIN;
    private @Nullable Long observedGeneration;
    private boolean scaleFailed;

    /** The HPA being reconciled, as last read or written. */
    private HorizontalPodAutoscaler storedHpa;

    private volatile HorizontalPodAutoscalerStatus lastStatus = new HorizontalPodAutoscalerStatus();

    HpaReconciler(AutoscalerContext context, HpaSettings settings, HorizontalPodAutoscaler autoscaler) {
        this.context = context;
        this.settings = settings;
        this.uid = autoscaler.getMetadata().getUid();
        this.key = Key.of(autoscaler);
        this.storedHpa = autoscaler;
        this.recording = HpaRecording.of(autoscaler, context.cluster().now());
    }

    /** Returns whether this is the same object. A recreated HPA of the same name starts without history. */
    boolean hasSameUid(HorizontalPodAutoscaler autoscaler) {
        return uid.equals(autoscaler.getMetadata().getUid());
    }

    /** Returns the status that was last written. */
    HorizontalPodAutoscalerStatus lastStatus() {
        return lastStatus;
    }

    Instant nextSyncTime() {
        return nextSyncTime;
    }

    boolean isDue(HorizontalPodAutoscaler autoscaler, Instant now) {
        return !now.isBefore(nextSyncTime)
                || !Objects.equals(observedGeneration, autoscaler.getMetadata().getGeneration());
    }

    /** Computes the desired replicas, scales the target, and updates the status. */
    void reconcileOnce(HorizontalPodAutoscaler autoscaler, Instant nextSync) {
        nextSyncTime = nextSync;
        storedHpa = autoscaler;
        observedGeneration = autoscaler.getMetadata().getGeneration();
        HpaConditions hpaConditions =
                new HpaConditions(autoscaler, context.cluster().now());
        HorizontalPodAutoscalerStatusBuilder status = autoscaler.getStatus() == null
                ? new HorizontalPodAutoscalerStatusBuilder()
                : new HorizontalPodAutoscalerStatusBuilder(autoscaler.getStatus());
        try {
            reconcileOnce(autoscaler, hpaConditions, status);
        } finally {
            writeStatusAndHistory(storedHpa, status.withConditions(hpaConditions.conditions()));
        }
    }

    private void reconcileOnce(
            HorizontalPodAutoscaler autoscaler,
            HpaConditions hpaConditions,
            HorizontalPodAutoscalerStatusBuilder status) {
        ScaleTarget target;
        try {
            target = ScaleTarget.read(context.cluster().api(), context.restMapper(), autoscaler);
        } catch (KubernetesClientException e) {
            recordWarning(autoscaler, "FailedGetScale", errorMessage(e));
            hpaConditions.set(Condition.ableToScale(
                    false,
                    "FailedGetScale",
                    "the HPA controller was unable to get the target's current scale: " + errorMessage(e)));
            return;
        }
        hpaConditions.set(Condition.ableToScale(
                true, "SucceededGetScale", "the HPA controller was able to get the target's current scale"));
        DesiredReplicas decision = decide(autoscaler, target);
        decision.conditions().forEach(hpaConditions::set);
        decision.warnings().forEach(warning -> recordWarning(autoscaler, warning.reason(), warning.message()));
        status.withCurrentReplicas(decision.currentReplicas()).withCurrentMetrics(decision.metricStatuses());
        if (!(decision.outcome() instanceof DesiredReplicas.Outcome.Unknown)) {
            status.withDesiredReplicas(decision.replicas());
        }
        if (decision.changesReplicas()) {
            String now = context.cluster().now().truncatedTo(ChronoUnit.SECONDS).toString();
            if (!scaleFailed) {
                persistBeforeScaling(autoscaler, decision, now);
            }
            scaleFailed = true;
            scale(autoscaler, target, decision, hpaConditions);
            scaleFailed = false;
            status.withLastScaleTime(now);
        }
    }

    /**
     * Persists, before scaling, what could not be recovered after a crash: the scale time, the new size, and whether
     * the HPA scaled to zero. If scaling fails, this reconciliation's final status replaces it.
     */
    private void persistBeforeScaling(HorizontalPodAutoscaler autoscaler, DesiredReplicas decision, String now) {
        HorizontalPodAutoscalerBuilder pending = new HorizontalPodAutoscalerBuilder(autoscaler)
                .editOrNewStatus()
                .withDesiredReplicas(decision.replicas())
                .withLastScaleTime(now)
                .endStatus();
        if (decision.replicas() == 0) {
            HpaConditions hpaConditions =
                    new HpaConditions(autoscaler, context.cluster().now());
            hpaConditions.set(Condition.scaledToZero(true));
            pending.editStatus().withConditions(hpaConditions.conditions()).endStatus();
        }
        try {
            storedHpa = context.cluster()
                    .api()
                    .send(
                            "PUT",
                            statusPath(autoscaler),
                            JSON_MEDIA_TYPE,
                            withHistory(pending.build()),
                            HorizontalPodAutoscaler.class);
        } catch (KubernetesClientException e) {
            LOG.debug("{}: scaling although the scaling history could not be saved: {}", key, errorMessage(e));
        }
    }

    private DesiredReplicas decide(HorizontalPodAutoscaler autoscaler, ScaleTarget target) {
        Instant now = context.cluster().now();
        Workload workload = target.toWorkload(new TargetPodFinder());
        DesiredReplicas decision = DesiredReplicas.of(
                autoscaler.getSpec(),
                workload,
                context.metricsSource().metricsFor(autoscaler, workload.pods(), context.metrics()),
                recording.history(),
                settings,
                HpaRecording.scalingModeOf(autoscaler),
                HpaConditions.isScaledToZero(autoscaler),
                now);
        recording = HpaRecording.isEnabled(autoscaler)
                ? recording.withDecision(decision, now)
                : HpaRecording.NONE.withHistory(decision.history());
        return decision;
    }

    /** Finds the target's pods and the other HPAs that select them. */
    private final class TargetPodFinder implements ScaleTarget.PodFinder {

        @Override
        public List<Pod> select(LabelSelector selector) {
            context.selectorTracker().put(key, selector);
            return context.podIndex().select(String.valueOf(key.namespace()), selector);
        }

        @Override
        public List<String> findAutoscalers(List<Pod> pods) {
            return context.selectorTracker().findAutoscalers(pods);
        }
    }

    private void scale(
            HorizontalPodAutoscaler autoscaler,
            ScaleTarget target,
            DesiredReplicas decision,
            HpaConditions hpaConditions) {
        String size = "New size: %d; reason: %s".formatted(decision.replicas(), decision.reason());
        try {
            updateScale(autoscaler, target, decision.replicas());
        } catch (KubernetesClientException e) {
            recordWarning(autoscaler, "FailedRescale", size + "; error: " + errorMessage(e));
            hpaConditions.set(Condition.ableToScale(
                    false,
                    "FailedUpdateScale",
                    "the HPA controller was unable to update the target scale: " + errorMessage(e)));
            throw e;
        }
        hpaConditions.set(Condition.ableToScale(
                true,
                "SucceededRescale",
                "the HPA controller was able to update the target scale to " + decision.replicas()));
        if (decision.replicas() == 0 || hpaConditions.hasCondition("ScaledToZero")) {
            hpaConditions.set(Condition.scaledToZero(decision.replicas() == 0));
        }
        context.cluster().events().from(EVENT_SOURCE).normal(autoscaler, "SuccessfulRescale", size);
        recording = recording.withHistory(recording
                .history()
                .withScaleEvent(
                        decision.replicas() - decision.currentReplicas(),
                        context.cluster().now(),
                        autoscaler.getSpec().getBehavior()));
    }

    private void updateScale(HorizontalPodAutoscaler autoscaler, ScaleTarget target, int replicas) {
        ClusterClient api = context.cluster().api();
        try {
            target.updateReplicas(api, replicas);
        } catch (KubernetesClientException e) {
            // A write whose response was lost is retried, and then conflicts with itself.
            if (e.getCode() != 409
                    || ScaleTarget.read(api, context.restMapper(), autoscaler).replicas() != replicas) {
                throw e;
            }
        }
    }

    private void recordWarning(HorizontalPodAutoscaler autoscaler, String reason, String message) {
        context.cluster().events().from(EVENT_SOURCE).warning(autoscaler, reason, message);
    }

    private static String errorMessage(KubernetesClientException e) {
        return String.valueOf(e.getMessage());
    }

    /** Writes the status together with the recorded history. The status changes whenever the history does. */
    private void writeStatusAndHistory(
            HorizontalPodAutoscaler autoscaler, HorizontalPodAutoscalerStatusBuilder status) {
        lastStatus = status.build();
        if (lastStatus.equals(autoscaler.getStatus())) {
            return;
        }
        HorizontalPodAutoscaler hpa = new HorizontalPodAutoscalerBuilder(autoscaler)
                .withStatus(lastStatus)
                .build();
        writeStatus(context.cluster().api(), withHistory(hpa));
    }

    private HorizontalPodAutoscaler withHistory(HorizontalPodAutoscaler hpa) {
        if (HpaRecording.isEnabled(hpa)) {
            hpa.getMetadata().getAnnotations().put(HpaRecording.HISTORY_ANNOTATION, recording.serialize());
        }
        return hpa;
    }

    /** Writes the status. A conflict or deletion is ignored, because the HPA is then reconciled again. */
    static void writeStatus(ClusterClient api, HorizontalPodAutoscaler hpa) {
        try {
            api.send("PUT", statusPath(hpa), JSON_MEDIA_TYPE, hpa);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404 && e.getCode() != 409) {
                throw e;
            }
        }
    }

    private static String statusPath(HorizontalPodAutoscaler autoscaler) {
        ObjectMeta meta = autoscaler.getMetadata();
        return ApiResource.of(autoscaler.getClass()).path(meta.getNamespace(), meta.getName()) + "/status"
                + ScaleTarget.FIELD_MANAGER_QUERY;
    }
}
