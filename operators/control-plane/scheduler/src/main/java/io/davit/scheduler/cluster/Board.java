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

/** Which pods are on which nodes, as the API server reports it; a decision counts as soon as it is made. Not safe for use by several threads. */
public final class Board {

    private final Map<String, NodeState> nodes = new TreeMap<>();
    private final PodIndex index = new PodIndex();
    private List<NodeState> sorted = List.of();
    private Topology topology = new Topology(sorted);

    /** The node of each pod by the pod's uid, also while the node itself is unknown. */
    private final Map<String, Placed> placed = new HashMap<>();

    /** The same for pods that room is being made for. */
    private final Map<String, Placed> nominated = new HashMap<>();

    private record Placed(String node, PodDemand pod) {}

    /** In the order of their names. */
    public List<NodeState> nodes() {
        if (sorted.isEmpty()) {
            sorted = List.copyOf(nodes.values());
            topology = new Topology(sorted);
        }
        return sorted;
    }

    /** The cluster as it is now. It is good until something changes here. */
    public ClusterState state(KnownObjects known) {
        return new ClusterState(nodes(), topology, index, known);
    }

    public void put(Node node) {
        String name = node.getMetadata().getName();
        if (Unreadable.of(node).isPresent()) {
            // Its taints may be missing, so it gets no pods.
            removeNode(name);
            return;
        }
        NodeState before = nodes.get(name);
        NodeState after = new NodeState(node, before != null ? List.copyOf(before.pods()) : on(name, placed));
        (before != null ? before.nominated() : on(name, nominated)).forEach(after::nominate);
        nodes.put(name, after);
        index.add(after); // in the place of what it had
        sorted = List.of();
    }

    private static Collection<PodDemand> on(String node, Map<String, Placed> pods) {
        return pods.values().stream()
                .filter(each -> each.node().equals(node))
                .map(Placed::pod)
                .toList();
    }

    public void removeNode(String name) {
        NodeState gone = nodes.remove(name);
        if (gone != null) {
            gone.pods().forEach(index::remove);
        }
        sorted = List.of();
    }

    /** Takes note of a pod as it is now. */
    public void put(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (takesRoom(pod)) {
            forget(uid);
            place(PodDemand.of(pod), pod.getSpec().getNodeName());
        } else if (hasEnded(pod)) {
            remove(uid);
        } else if (!placed.containsKey(uid)) { // else it has been given a node here already
            PodDemand demand = PodDemand.of(pod);
            forget(uid);
            if (!demand.nominatedNode().isEmpty()) {
                nominate(demand, demand.nominatedNode());
            }
        }
    }

    /** Whether the pod is on a node and has not ended. */
    public static boolean takesRoom(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return node != null && !node.isEmpty() && !hasEnded(pod);
    }

    public void place(PodDemand pod, String node) {
        take(pod.uid());
        placed.put(pod.uid(), new Placed(node, pod));
        @Nullable NodeState state = nodes.get(node);
        if (state != null) {
            state.add(pod);
            index.add(state, pod);
        }
    }

    /** Takes note that room is being made for the pod on a node. */
    public void nominate(PodDemand pod, String node) {
        forget(pod.uid());
        nominated.put(pod.uid(), new Placed(node, pod));
        @Nullable NodeState state = nodes.get(node);
        if (state != null) {
            state.nominate(pod);
        }
    }

    public void remove(String uid) {
        take(uid);
        forget(uid);
    }

    /** Takes a pod from its node; the room that is being made for it stays. */
    public void take(String uid) {
        Placed gone = placed.remove(uid);
        if (gone != null && nodes.containsKey(gone.node())) {
            nodes.get(gone.node()).remove(uid);
            index.remove(gone.pod());
        }
    }

    private void forget(String uid) {
        Placed gone = nominated.remove(uid);
        if (gone != null && nodes.containsKey(gone.node())) {
            nodes.get(gone.node()).forget(uid);
        }
    }

    private static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }
}
