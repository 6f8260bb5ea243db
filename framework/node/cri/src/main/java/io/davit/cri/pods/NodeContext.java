package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.network.NodeNetwork;
import io.davit.cri.settings.NodeSettings;
import io.davit.cri.volumes.NodeDirectory;
import io.davit.kubelet.volumes.PvcMounts;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/**
 * The state that all pods of a node share.
 *
 * @param cgroupParent the parent cgroup of all sandboxes, in the format of the runtime's cgroup driver
 * @param sandboxLabels the labels that mark a sandbox as this node's
 */
public record NodeContext(
        Cluster cluster,
        NodeSettings settings,
        CriClient cri,
        NodeNetwork network,
        PvcMounts pvcMounts,
        Map<String, Quantity> allocatable,
        String cgroupParent,
        Map<String, String> sandboxLabels) {

    public NodeDirectory directory() {
        return new NodeDirectory(settings.directory());
    }

    PodEvents podEvents(Pod pod) {
        return new PodEvents(cluster.events(), pod);
    }
}
