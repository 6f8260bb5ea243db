package io.davit.scheduler.autoscaler;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A scale-up plan for unschedulable pods: one node group grows by as many nodes as its pods need. Of several suitable
 * groups, the one with the least waste is chosen.
 *
 * @param added the nodes to add, if any
 * @param helped the pods that triggered the scale-up
 * @param refused the other pods, with the reasons why they fit no group
 * @see <a
 *     href="https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#how-does-scale-up-work">How
 *     scale-up works</a>
 */
record ScaleUp(Optional<Added> added, List<Pod> helped, Map<Pod, String> refused) {

    private static final String FULL = "max node group size reached";

    /**
     * @param before the group's current size
     */
    record Added(NodeGroup group, int before, List<Node> nodes) {

        /** Returns a summary such as {@code worker 1->3 (max: 5)}. */
        @Override
        public String toString() {
            return "%s %d->%d (max: %d)".formatted(group.name(), before, before + nodes.size(), group.most());
        }
    }

    /** A candidate expansion of one node group. */
    private record Option(Added added, List<Pod> helped, double idle) {}

    /**
     * Computes the plan.
     *
     * @param waiting the unschedulable pods
     * @param present the names of existing and upcoming nodes
     * @param simulation creates a new simulation of these nodes and their pods
     */
    static ScaleUp of(
            Collection<Pod> waiting,
            Set<String> present,
            List<NodeGroup> groups,
            Supplier<SchedulingSimulation> simulation) {
        SchedulingSimulation now = simulation.get();
        List<Pod> homeless =
                waiting.stream().filter(pod -> now.place(pod).isEmpty()).toList();
        Map<Pod, Map<String, Integer>> lacking = new IdentityHashMap<>();
        List<Option> options = new ArrayList<>();
        for (NodeGroup group : groups) {
            List<Node> spare = group.nodes().stream()
                    .filter(node -> !present.contains(node.getMetadata().getName()))
                    .toList();
            option(group, spare, homeless, simulation.get(), lacking).ifPresent(options::add);
        }
        Optional<Option> best = options.stream()
                .min(Comparator.comparingDouble(Option::idle)
                        .thenComparing(option -> option.added().group().name()));
        List<Pod> helped = best.map(Option::helped).orElse(List.of());
        Set<Pod> coming = options.stream()
                .flatMap(option -> option.helped().stream())
                .collect(Collectors.toCollection(() -> Collections.newSetFromMap(new IdentityHashMap<>())));
        Map<Pod, String> refused = new LinkedHashMap<>();
        homeless.stream()
                .filter(pod -> !coming.contains(pod)) // the others are considered once these nodes have joined
                .forEach(pod -> refused.put(pod, text(lacking.getOrDefault(pod, Map.of()))));
        return new ScaleUp(best.map(Option::added), helped, refused);
    }

    private static String text(Map<String, Integer> lacking) {
        return lacking.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }

    /** Returns the expansion that the pods need in this group, or empty if no pod fits its nodes. */
    private static Optional<Option> option(
            NodeGroup group,
            List<Node> spare,
            List<Pod> homeless,
            SchedulingSimulation simulation,
            Map<Pod, Map<String, Integer>> lacking) {
        List<Node> added = new ArrayList<>();
        List<Pod> helped = new ArrayList<>();
        for (Pod pod : homeless) {
            if (simulation.place(pod).isPresent()) {
                helped.add(pod);
                continue;
            }
            List<String> reasons = List.of(FULL);
            if (added.size() < spare.size()) {
                Node next = spare.get(added.size());
                String name = next.getMetadata().getName();
                simulation.add(next);
                reasons = simulation.reasons(pod, name);
                if (reasons.isEmpty() && simulation.place(pod).isPresent()) {
                    added.add(next);
                    helped.add(pod);
                    continue;
                }
                simulation.remove(name);
            }
            Map<String, Integer> counts = lacking.computeIfAbsent(pod, unused -> new TreeMap<>());
            reasons.forEach(reason -> counts.merge(reason, 1, Integer::sum));
        }
        if (added.isEmpty()) {
            return Optional.empty();
        }
        double idle = added.stream()
                .map(node -> simulation.node(node.getMetadata().getName()))
                .mapToDouble(ScaleUp::idle)
                .average()
                .orElse(1);
        return Optional.of(new Option(new Added(group, group.most() - spare.size(), added), helped, idle));
    }

    private static double idle(NodeInfo node) {
        long cpu = Math.max(1, node.allocatable(PodRequests.CPU));
        long memory = Math.max(1, node.allocatable(PodRequests.MEMORY));
        // Memory breaks ties in CPU.
        return (double) node.free(PodRequests.CPU) / cpu + 1e-6 * node.free(PodRequests.MEMORY) / memory;
    }
}
