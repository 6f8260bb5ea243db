package io.davit.controllers.nodes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Deletes pods involuntarily, after setting their {@code DisruptionTarget} condition. */
final class PodDisruptor {

    private static final String APPLICATION_JSON = "application/json";
    private static final String STRATEGIC_MERGE_PATCH = "application/strategic-merge-patch+json";

    private final Cluster cluster;

    PodDisruptor(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The reason and message of a pod's {@code DisruptionTarget} condition. */
    record DisruptionCause(String reason, String message) {}

    /** Deletes the pod gracefully, so that its kubelet stops it. */
    void evict(Pod pod, DisruptionCause cause) {
        patchStatusAndDelete(pod, disruptionStatus(cause), null);
    }

    /** Force-deletes the pod without waiting for a kubelet. A pod that has not terminated is marked as failed. */
    void forceDelete(Pod pod, @Nullable DisruptionCause cause) {
        ObjectNode status = disruptionStatus(cause);
        patchStatusAndDelete(
                pod,
                PodStates.isTerminal(pod) ? JsonNodeFactory.instance.objectNode() : status.put("phase", "Failed"),
                0L);
    }

    private ObjectNode disruptionStatus(@Nullable DisruptionCause cause) {
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        if (cause != null) {
            status.putArray("conditions")
                    .addObject()
                    .put("type", "DisruptionTarget")
                    .put("status", "True")
                    .put("reason", cause.reason())
                    .put("message", cause.message())
                    .put(
                            "lastTransitionTime",
                            cluster.now().truncatedTo(ChronoUnit.SECONDS).toString());
        }
        return status;
    }

    private void patchStatusAndDelete(Pod pod, ObjectNode status, @Nullable Long gracePeriodSeconds) {
        ObjectMeta meta = pod.getMetadata();
        String path = Kind.of(Pod.class).path(meta.getNamespace(), meta.getName());
        DeleteOptions options = new DeleteOptions();
        options.setPreconditions(new Preconditions(null, meta.getUid()));
        options.setGracePeriodSeconds(gracePeriodSeconds);
        try {
            if (!status.isEmpty()) {
                ObjectNode patch = JsonNodeFactory.instance.objectNode();
                patch.putObject("metadata").put("uid", meta.getUid());
                patch.set("status", status);
                cluster.api().send("PATCH", path + "/status", STRATEGIC_MERGE_PATCH, patch);
            }
            cluster.api().send("DELETE", path, APPLICATION_JSON, options);
        } catch (KubernetesClientException e) {
            if (!cluster.api().isGone(pod, e)) {
                throw e;
            }
        }
    }
}
