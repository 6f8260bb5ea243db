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

/** Nodes and their pods, to try out where others would fit. No pod is preempted. */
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

    /** Puts the pod where it fits, if there is such a node. */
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
     * Takes a node away if its pods fit elsewhere; they are there from then on.
     *
     * @param pods that have to move; the others go with the node
     * @param to gets the nodes that take them
     * @return whether it was possible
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

    /** Why the pod does not fit on a node; empty if it does. */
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

    /** Wherever it is now, it may go to any node. */
    private static PodDemand demand(Pod pod) {
        return PodDemand.of(
                new PodBuilder(pod).editSpec().withNodeName(null).endSpec().build());
    }
}
