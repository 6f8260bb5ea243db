package io.davit.scheduler.autoscaler;

import io.davit.scheduler.cluster.Board;
import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.KnownObjects;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.plugin.Filter;
import io.davit.scheduler.plugin.Filter.Reason;
import io.davit.scheduler.plugin.Fitness;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Simulates scheduling on a snapshot of nodes and pods, without preemption. */
final class SchedulingSimulation {

    private final Board board = new Board();
    private final KnownObjects known;
    private final List<Filter.Named> filters;

    SchedulingSimulation(Collection<Node> nodes, Collection<Pod> pods, KnownObjects known, List<Filter.Named> filters) {
        this.known = known;
        this.filters = filters;
        nodes.forEach(board::put);
        pods.stream().filter(Board::takesRoom).forEach(board::put);
    }

    void add(Node node) {
        board.put(node);
    }

    void remove(String node) {
        board.removeNode(node);
    }

    /** Places the pod on a node that fits it, if any, and returns the node's name. */
    Optional<String> place(Pod pod) {
        PodDemand demand = demand(pod);
        ClusterState cluster = board.state(known);
        Fitness fitness = Fitness.of(demand, cluster, filters);
        if (fitness.refusal().isPresent()) {
            return Optional.empty();
        }
        Optional<String> node = cluster.nodes().stream()
                .filter(fitness::isGiven)
                .map(NodeState::name)
                .findFirst();
        node.ifPresent(name -> board.place(demand, name));
        return node;
    }

    /**
     * Removes a node if its pods fit on other nodes, and moves them there.
     *
     * @param pods the pods to reschedule; the others are removed with the node
     * @param to receives the names of the destination nodes
     * @return whether the node was removed
     */
    boolean empty(Node node, Collection<Pod> pods, Collection<String> to) {
        board.removeNode(node.getMetadata().getName());
        List<Pod> moved = new ArrayList<>();
        List<String> targets = new ArrayList<>();
        for (Pod pod : pods) {
            Optional<String> target = place(pod);
            if (target.isEmpty()) {
                moved.forEach(each ->
                        board.place(PodDemand.of(each), node.getMetadata().getName()));
                board.put(node);
                return false;
            }
            moved.add(pod);
            targets.add(target.get());
        }
        to.addAll(targets);
        return true;
    }

    /** Returns why the pod does not fit the node, or an empty list if it does. */
    List<String> reasons(Pod pod, String node) {
        ClusterState cluster = board.state(known);
        Fitness fitness = Fitness.of(demand(pod), cluster, filters);
        return fitness.refusal()
                .map(List::of)
                .orElseGet(() -> cluster.nodes().stream()
                        .filter(each -> each.name().equals(node))
                        .flatMap(each -> fitness.reasons(each).stream())
                        .map(Reason::text)
                        .toList());
    }

    NodeState node(String name) {
        return board.nodes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the pod's requirements, ignoring its current node. */
    private static PodDemand demand(Pod pod) {
        return PodDemand.of(
                new PodBuilder(pod).editSpec().withNodeName(null).endSpec().build());
    }
}
