package io.davit.scheduler.plugin.volumes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

/**
 * Triggers the binding or provisioning of {@code WaitForFirstConsumer} PVCs once a node is selected. Other controllers
 * complete it.
 */
public final class VolumeBinder {

    private static final String FIELD_MANAGER = "kube-scheduler";

    private final Cluster cluster;

    public VolumeBinder(Cluster cluster) {
        this.cluster = cluster;
    }

    public void requestBinding(VolumePlan plan, String nodeName) {
        plan.matches().forEach(match -> reserveVolume(match.pvc(), match.volume()));
        plan.pvcsToProvision().stream()
                .filter(pvc -> PvcMatcher.annotation(pvc, PvcMatcher.SELECTED_NODE_ANNOTATION) == null)
                .forEach(pvc -> setSelectedNode(pvc, nodeName));
    }

    private void reserveVolume(PersistentVolumeClaim pvc, PersistentVolume volume) {
        if (volume.getSpec().getClaimRef() != null) {
            return; // already reserved for this PVC
        }
        ObjectMeta meta = pvc.getMetadata();
        ObjectNode patch = optimisticLockPatch(volume.getMetadata());
        patch.putObject("spec")
                .putObject("claimRef")
                .put("apiVersion", "v1")
                .put("kind", "PersistentVolumeClaim")
                .put("namespace", meta.getNamespace())
                .put("name", meta.getName())
                .put("uid", meta.getUid());
        cluster.api().merge(PersistentVolume.class, volume.getMetadata(), patch, FIELD_MANAGER);
    }

    private void setSelectedNode(PersistentVolumeClaim pvc, String nodeName) {
        ObjectNode patch = optimisticLockPatch(pvc.getMetadata());
        ((ObjectNode) patch.get("metadata"))
                .putObject("annotations")
                .put(PvcMatcher.SELECTED_NODE_ANNOTATION, nodeName);
        cluster.api().merge(PersistentVolumeClaim.class, pvc.getMetadata(), patch, FIELD_MANAGER);
    }

    /** Returns a patch that fails if the object has changed since the decision. */
    private static ObjectNode optimisticLockPatch(ObjectMeta object) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("resourceVersion", object.getResourceVersion());
        return patch;
    }
}
