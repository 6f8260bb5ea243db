package io.davit.scheduler.cluster;

import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The scheduler's cache of nodes and their pods, including assumed pods that are not bound yet. Not thread-safe. */
public final class SchedulerCache {

    private final Map<String, NodeInfo> nodesByName = new TreeMap<>();
    private final PodIndex podIndex = new PodIndex();
    private List<NodeInfo> sortedNodes = List.of();
    private Topology topology = new Topology(sortedNodes);

    /** The node of each pod, by pod UID, even if the node is not in the cache. */
    private final Map<String, PodAssignment> assignedPods = new HashMap<>();

    /** The nominated node of each preempting pod, by pod UID. */
    private final Map<String, PodAssignment> nominatedPods = new HashMap<>();

    private record PodAssignment(String node, PodInfo pod) {}

    /** Returns the nodes, sorted by name. */
    public List<NodeInfo> nodes() {
        if (sortedNodes.isEmpty()) {
            sortedNodes = List.copyOf(nodesByName.values());
            topology = new Topology(sortedNodes);
        }
        return sortedNodes;
    }

    /** Returns a view of the cluster, which is valid until the cache changes. */
    public ClusterSnapshot snapshot(Listers listers) {
        return new ClusterSnapshot(nodes(), topology, podIndex, listers);
    }

    public void put(Node node) {
        String name = node.getMetadata().getName();
        if (Unreadable.findMarker(node).isPresent()) {
            // Its taints may be missing, so no pods are scheduled on it.
            removeNode(name);
            return;
        }
        NodeInfo before = nodesByName.get(name);
        NodeInfo after =
                new NodeInfo(node, before != null ? List.copyOf(before.pods()) : podsOnNode(name, assignedPods));
        (before != null ? before.nominatedPods() : podsOnNode(name, nominatedPods)).forEach(after::addNominatedPod);
        nodesByName.put(name, after);
        podIndex.add(after); // replaces the previous state
        sortedNodes = List.of();
    }

    private static Collection<PodInfo> podsOnNode(String node, Map<String, PodAssignment> pods) {
        return pods.values().stream()
                .filter(each -> each.node().equals(node))
                .map(PodAssignment::pod)
                .toList();
    }

    public void removeNode(String name) {
        NodeInfo removed = nodesByName.remove(name);
        if (removed != null) {
            removed.pods().forEach(podIndex::remove);
        }
        sortedNodes = List.of();
    }

    /** Adds or updates a pod. */
    public void put(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (consumesResources(pod)) {
            removeNomination(uid);
            assign(PodInfo.of(pod), pod.getSpec().getNodeName());
        } else if (isTerminal(pod)) {
            removePod(uid);
        } else if (!assignedPods.containsKey(uid)) { // otherwise it is already assumed on a node
            PodInfo podInfo = PodInfo.of(pod);
            removeNomination(uid);
            if (!podInfo.nominatedNode().isEmpty()) {
                nominate(podInfo, podInfo.nominatedNode());
            }
        }
    }

    /** Returns whether the pod is bound and not terminated. */
    public static boolean consumesResources(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return node != null && !node.isEmpty() && !isTerminal(pod);
    }

    public void assign(PodInfo pod, String node) {
        unassign(pod.uid());
        assignedPods.put(pod.uid(), new PodAssignment(node, pod));
        @Nullable NodeInfo nodeInfo = nodesByName.get(node);
        if (nodeInfo != null) {
            nodeInfo.addPod(pod);
            podIndex.add(nodeInfo, pod);
        }
    }

    /** Records the pod's nominated node. */
    public void nominate(PodInfo pod, String node) {
        removeNomination(pod.uid());
        nominatedPods.put(pod.uid(), new PodAssignment(node, pod));
        @Nullable NodeInfo nodeInfo = nodesByName.get(node);
        if (nodeInfo != null) {
            nodeInfo.addNominatedPod(pod);
        }
    }

    public void removePod(String uid) {
        unassign(uid);
        removeNomination(uid);
    }

    /** Removes a pod from its node, but keeps its nomination. */
    public void unassign(String uid) {
        PodAssignment removed = assignedPods.remove(uid);
        if (removed != null && nodesByName.containsKey(removed.node())) {
            nodesByName.get(removed.node()).removePod(uid);
            podIndex.remove(removed.pod());
        }
    }

    private void removeNomination(String uid) {
        PodAssignment removed = nominatedPods.remove(uid);
        if (removed != null && nodesByName.containsKey(removed.node())) {
            nodesByName.get(removed.node()).removeNomination(uid);
        }
    }

    private static boolean isTerminal(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }
}
