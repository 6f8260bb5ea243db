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

    private final Map<String, NodeInfo> nodes = new TreeMap<>();
    private final PodIndex index = new PodIndex();
    private List<NodeInfo> sortedNodes = List.of();
    private Topology topology = new Topology(sortedNodes);

    /** The node of each pod, by pod UID, even if the node is not in the cache. */
    private final Map<String, Assignment> assignedPods = new HashMap<>();

    /** The nominated node of each preempting pod, by pod UID. */
    private final Map<String, Assignment> nominatedPods = new HashMap<>();

    private record Assignment(String node, PodInfo pod) {}

    /** Returns the nodes, sorted by name. */
    public List<NodeInfo> nodes() {
        if (sortedNodes.isEmpty()) {
            sortedNodes = List.copyOf(nodes.values());
            topology = new Topology(sortedNodes);
        }
        return sortedNodes;
    }

    /** Returns a view of the cluster, which is valid until the cache changes. */
    public ClusterSnapshot snapshot(Listers listers) {
        return new ClusterSnapshot(nodes(), topology, index, listers);
    }

    public void put(Node node) {
        String name = node.getMetadata().getName();
        if (Unreadable.of(node).isPresent()) {
            // Its taints may be missing, so no pods are scheduled on it.
            removeNode(name);
            return;
        }
        NodeInfo before = nodes.get(name);
        NodeInfo after = new NodeInfo(node, before != null ? List.copyOf(before.pods()) : podsOn(name, assignedPods));
        (before != null ? before.nominatedPods() : podsOn(name, nominatedPods)).forEach(after::nominate);
        nodes.put(name, after);
        index.add(after); // replaces the previous state
        sortedNodes = List.of();
    }

    private static Collection<PodInfo> podsOn(String node, Map<String, Assignment> pods) {
        return pods.values().stream()
                .filter(each -> each.node().equals(node))
                .map(Assignment::pod)
                .toList();
    }

    public void removeNode(String name) {
        NodeInfo removed = nodes.remove(name);
        if (removed != null) {
            removed.pods().forEach(index::remove);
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
            PodInfo demand = PodInfo.of(pod);
            removeNomination(uid);
            if (!demand.nominatedNode().isEmpty()) {
                nominate(demand, demand.nominatedNode());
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
        assignedPods.put(pod.uid(), new Assignment(node, pod));
        @Nullable NodeInfo state = nodes.get(node);
        if (state != null) {
            state.addPod(pod);
            index.add(state, pod);
        }
    }

    /** Records the pod's nominated node. */
    public void nominate(PodInfo pod, String node) {
        removeNomination(pod.uid());
        nominatedPods.put(pod.uid(), new Assignment(node, pod));
        @Nullable NodeInfo state = nodes.get(node);
        if (state != null) {
            state.nominate(pod);
        }
    }

    public void removePod(String uid) {
        unassign(uid);
        removeNomination(uid);
    }

    /** Removes a pod from its node, but keeps its nomination. */
    public void unassign(String uid) {
        Assignment removed = assignedPods.remove(uid);
        if (removed != null && nodes.containsKey(removed.node())) {
            nodes.get(removed.node()).removePod(uid);
            index.remove(removed.pod());
        }
    }

    private void removeNomination(String uid) {
        Assignment removed = nominatedPods.remove(uid);
        if (removed != null && nodes.containsKey(removed.node())) {
            nodes.get(removed.node()).removeNomination(uid);
        }
    }

    private static boolean isTerminal(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }
}
