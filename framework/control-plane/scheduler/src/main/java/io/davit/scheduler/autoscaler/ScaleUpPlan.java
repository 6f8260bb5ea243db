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
 * @param expansion the nodes to add, if any
 * @param triggeringPods the pods that triggered the scale-up
 * @param rejectionReasons the other pods, with the reasons why they fit no group
 * @see <a
 *     href="https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#how-does-scale-up-work">How
 *     scale-up works</a>
 */
record ScaleUpPlan(Optional<NodeGroupScaleUp> expansion, List<Pod> triggeringPods, Map<Pod, String> rejectionReasons) {

    private static final String MAX_SIZE_REACHED_REASON = "max node group size reached";

    /**
     * @param currentSize the group's current size
     */
    record NodeGroupScaleUp(NodeGroup group, int currentSize, List<Node> nodes) {

        /** Returns a summary such as {@code worker 1->3 (max: 5)}. */
        @Override
        public String toString() {
            return "%s %d->%d (max: %d)"
                    .formatted(group.name(), currentSize, currentSize + nodes.size(), group.maxSize());
        }
    }

    /** A candidate expansion of one node group. */
    private record ExpansionOption(NodeGroupScaleUp expansion, List<Pod> triggeringPods, double waste) {}

    /**
     * Computes the plan.
     *
     * @param pendingPods the unschedulable pods
     * @param existingNodeNames the names of existing and upcoming nodes
     * @param simulation creates a new simulation of these nodes and their pods
     */
    static ScaleUpPlan compute(
            Collection<Pod> pendingPods,
            Set<String> existingNodeNames,
            List<NodeGroup> groups,
            Supplier<SchedulingSimulation> simulation) {
        SchedulingSimulation now = simulation.get();
        List<Pod> unschedulable =
                pendingPods.stream().filter(pod -> now.schedule(pod).isEmpty()).toList();
        Map<Pod, Map<String, Integer>> missing = new IdentityHashMap<>();
        List<ExpansionOption> options = new ArrayList<>();
        for (NodeGroup group : groups) {
            List<Node> spare = group.nodes().stream()
                    .filter(node ->
                            !existingNodeNames.contains(node.getMetadata().getName()))
                    .toList();
            computeExpansionOption(group, spare, unschedulable, simulation.get(), missing)
                    .ifPresent(options::add);
        }
        Optional<ExpansionOption> best = options.stream()
                .min(Comparator.comparingDouble(ExpansionOption::waste)
                        .thenComparing(option -> option.expansion().group().name()));
        List<Pod> triggeringPods = best.map(ExpansionOption::triggeringPods).orElse(List.of());
        Set<Pod> schedulable = options.stream()
                .flatMap(option -> option.triggeringPods().stream())
                .collect(Collectors.toCollection(() -> Collections.newSetFromMap(new IdentityHashMap<>())));
        Map<Pod, String> rejected = new LinkedHashMap<>();
        unschedulable.stream()
                .filter(pod -> !schedulable.contains(pod)) // the others are considered once these nodes have joined
                .forEach(pod -> rejected.put(pod, formatReasons(missing.getOrDefault(pod, Map.of()))));
        return new ScaleUpPlan(best.map(ExpansionOption::expansion), triggeringPods, rejected);
    }

    private static String formatReasons(Map<String, Integer> rejectionCounts) {
        return rejectionCounts.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }

    /** Returns the expansion that the pods need in this group, or empty if no pod fits its nodes. */
    private static Optional<ExpansionOption> computeExpansionOption(
            NodeGroup group,
            List<Node> spare,
            List<Pod> unschedulable,
            SchedulingSimulation simulation,
            Map<Pod, Map<String, Integer>> rejectionCounts) {
        List<Node> added = new ArrayList<>();
        List<Pod> triggeringPods = new ArrayList<>();
        for (Pod pod : unschedulable) {
            if (simulation.schedule(pod).isPresent()) {
                triggeringPods.add(pod);
                continue;
            }
            List<String> reasons = List.of(MAX_SIZE_REACHED_REASON);
            if (added.size() < spare.size()) {
                Node next = spare.get(added.size());
                String name = next.getMetadata().getName();
                simulation.addNode(next);
                reasons = simulation.rejectionReasons(pod, name);
                if (reasons.isEmpty() && simulation.schedule(pod).isPresent()) {
                    added.add(next);
                    triggeringPods.add(pod);
                    continue;
                }
                simulation.removeNode(name);
            }
            Map<String, Integer> counts = rejectionCounts.computeIfAbsent(pod, unused -> new TreeMap<>());
            reasons.forEach(reason -> counts.merge(reason, 1, Integer::sum));
        }
        if (added.isEmpty()) {
            return Optional.empty();
        }
        double idle = added.stream()
                .map(node -> simulation.nodeInfo(node.getMetadata().getName()))
                .mapToDouble(ScaleUpPlan::wastedResourceFraction)
                .average()
                .orElse(1);
        return Optional.of(new ExpansionOption(
                new NodeGroupScaleUp(group, group.maxSize() - spare.size(), added), triggeringPods, idle));
    }

    private static double wastedResourceFraction(NodeInfo node) {
        long cpu = Math.max(1, node.allocatable(PodRequests.CPU_RESOURCE));
        long memory = Math.max(1, node.allocatable(PodRequests.MEMORY_RESOURCE));
        // Memory breaks ties in CPU.
        return (double) node.freeAmount(PodRequests.CPU_RESOURCE) / cpu
                + 1e-6 * node.freeAmount(PodRequests.MEMORY_RESOURCE) / memory;
    }
}
