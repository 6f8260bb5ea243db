package io.davit.scheduler.binding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Patches individual fields of a pod's status, leaving those that the kubelet writes unchanged. */
public final class PodStatusPatcher {

    private static final String PATCH_CONTENT_TYPE = "application/strategic-merge-patch+json";
    private static final String NOMINATED_NODE_NAME_FIELD = "nominatedNodeName";

    private final Cluster cluster;

    public PodStatusPatcher(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Sets a condition. */
    void setCondition(Pod pod, String type, String value, String reason, String message) {
        patchStatus(pod, statusWithCondition(pod, type, value, reason, message));
    }

    /** Sets a condition and {@code nominatedNodeName}, which an empty string clears. */
    void setCondition(Pod pod, String type, String value, String reason, String message, String nominatedNodeName) {
        ObjectNode status = statusWithCondition(pod, type, value, reason, message);
        if (nominatedNodeName.isEmpty()) {
            status.putNull(NOMINATED_NODE_NAME_FIELD);
        } else {
            status.put(NOMINATED_NODE_NAME_FIELD, nominatedNodeName);
        }
        patchStatus(pod, status);
    }

    /** Sets {@code nominatedNodeName}, or clears it if the name is empty. */
    public void setNominatedNode(Pod pod, String nodeName) {
        patchStatus(
                pod,
                JsonNodeFactory.instance
                        .objectNode()
                        .put(NOMINATED_NODE_NAME_FIELD, nodeName.isEmpty() ? null : nodeName));
    }

    private ObjectNode statusWithCondition(Pod pod, String type, String value, String reason, String message) {
        PodCondition before = findCondition(pod, type);
        String since = before != null && value.equals(before.getStatus())
                ? before.getLastTransitionTime()
                : cluster.now().truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.putArray("conditions")
                .addObject()
                .put("type", type)
                .put("status", value)
                .put("reason", reason)
                .put("message", message)
                .put("lastTransitionTime", since);
        return status;
    }

    static @Nullable PodCondition findCondition(Pod pod, String type) {
        return pod.getStatus() == null
                ? null
                : pod.getStatus().getConditions().stream()
                        .filter(each -> type.equals(each.getType()))
                        .findFirst()
                        .orElse(null);
    }

    private void patchStatus(Pod pod, ObjectNode status) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("uid", pod.getMetadata().getUid());
        patch.set("status", status);
        String path = Kind.of(Pod.class)
                .path(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
        try {
            cluster.api().send("PATCH", path + "/status", PATCH_CONTENT_TYPE, patch, JsonNode.class);
        } catch (KubernetesClientException e) {
            if (!cluster.api().isGone(pod, e)) {
                throw e;
            }
        }
    }
}
