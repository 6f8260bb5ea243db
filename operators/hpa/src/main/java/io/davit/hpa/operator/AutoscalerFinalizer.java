package io.davit.hpa.operator;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.scale.ScaleTarget;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores the replicas of a deleted Autoscaler's workload, or warns that it stays at zero. */
record AutoscalerFinalizer(ClusterView cluster) {

    private static final Logger LOG = LoggerFactory.getLogger(AutoscalerFinalizer.class);
    private static final String FINALIZER = "hpa.davit.io/restore-replicas";

    /** Keeps the finalizer only on Autoscalers that restore replicas, so that the others can be deleted without the operator. */
    void syncFinalizer(Autoscaler autoscaler) {
        setFinalizer(
                autoscaler,
                autoscaler.getSpec().replicasOnDeletion() != null
                        && !autoscaler.getSpec().recommendOnly());
    }

    /** Restores the replicas, and then removes the finalizer. */
    void finalizeDeletion(Autoscaler autoscaler) {
        if (autoscaler.hasFinalizer(FINALIZER) && ownsTarget(autoscaler)) {
            try {
                findTarget(autoscaler).ifPresent(target -> restoreReplicas(autoscaler, target));
            } catch (KubernetesClientException e) {
                cluster.events().warning(autoscaler, "FailedRestoreReplicas", String.valueOf(e.getMessage()));
                throw e;
            }
        }
        setFinalizer(autoscaler, false);
    }

    private void restoreReplicas(Autoscaler autoscaler, ScaleTarget target) {
        Integer replicas = autoscaler.getSpec().replicasOnDeletion();
        if (replicas != null && target.replicas() < replicas) {
            cluster.withScalePermit(autoscaler, () -> {
                target.scaleWithConflictRetry(cluster.api(), replicas);
                return target;
            });
            cluster.events()
                    .normal(
                            workloadReference(autoscaler, target),
                            "ReplicasRestored",
                            "New size: %d; reason: Autoscaler %s was deleted"
                                    .formatted(
                                            replicas, autoscaler.getMetadata().getName()));
        }
    }

    void warnIfLeftAtZero(Autoscaler deleted) {
        try {
            if (ownsTarget(deleted)) {
                findTarget(deleted)
                        .filter(target -> target.replicas() == 0)
                        .ifPresent(target -> cluster.events()
                                .warning(
                                        workloadReference(deleted, target),
                                        "LeftAtZeroReplicas",
                                        "Autoscaler %s was deleted without spec.replicasOnDeletion: the workload has no replicas until you scale it"
                                                .formatted(deleted.getMetadata().getName())));
            }
        } catch (KubernetesClientException | CancellationException e) {
            LOG.warn(
                    "Deleted Autoscaler {} may have left its workload at zero replicas: {}",
                    Key.of(deleted),
                    e.getMessage());
        }
    }

    private boolean ownsTarget(Autoscaler autoscaler) {
        return ClusterClient.readError(autoscaler).isEmpty()
                && !autoscaler.getSpec().recommendOnly()
                && cluster.findConflictingOwner(autoscaler).isEmpty();
    }

    private Optional<ScaleTarget> findTarget(Autoscaler autoscaler) {
        try {
            return Optional.of(cluster.readTarget(autoscaler));
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** A scale has the UID of its workload, so {@code kubectl describe} finds the Event. */
    private static HasMetadata workloadReference(Autoscaler autoscaler, ScaleTarget target) {
        GenericKubernetesResource workload = new GenericKubernetesResource();
        workload.setApiVersion(autoscaler.getSpec().scaleTargetRef().apiVersion());
        workload.setKind(autoscaler.getSpec().scaleTargetRef().kind());
        workload.setMetadata(target.scale().getMetadata());
        return workload;
    }

    private void setFinalizer(Autoscaler autoscaler, boolean enabled) {
        if (autoscaler.hasFinalizer(FINALIZER) == enabled) {
            return;
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        var finalizers = patch.putObject("metadata")
                .put("resourceVersion", autoscaler.getMetadata().getResourceVersion())
                .putArray("finalizers");
        autoscaler.getFinalizers().stream()
                .filter(each -> !each.equals(FINALIZER))
                .forEach(finalizers::add);
        if (enabled) {
            finalizers.add(FINALIZER);
        }
        cluster.withWritePermit(
                autoscaler,
                () -> cluster.api()
                        .merge(Autoscaler.class, autoscaler.getMetadata(), patch, AutoscalerController.NAME));
    }
}
