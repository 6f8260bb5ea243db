package io.davit.containers.pods;

import io.davit.containers.cri.CriClient;
import io.davit.containers.network.NodeNetwork;
import io.davit.containers.settings.NodeSettings;
import io.davit.containers.volumes.NodeDirectory;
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
        Map<String, Quantity> allocatable,
        String cgroupParent,
        Map<String, String> sandboxLabels) {

    public NodeDirectory directory() {
        return new NodeDirectory(settings.directory());
    }

    PodEvents events(Pod pod) {
        return new PodEvents(cluster.events(), pod);
    }
}
