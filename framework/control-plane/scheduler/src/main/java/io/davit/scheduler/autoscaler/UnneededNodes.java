package io.davit.scheduler.autoscaler;

import io.davit.operator.cache.Key;
import io.davit.operator.client.LabelSelectors;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.decision.DisruptionBudgets;
import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The scale-down candidates: nodes that are less than half requested and whose pods fit on other nodes.
 *
 * @param podsByUnneededNode the unneeded nodes, with the pods to reschedule
 * @param unremovableReasons the groups' other nodes, with the reason to keep each
 * @see <a
 *     href="https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#how-does-scale-down-work">How
 *     scale-down works</a>
 */
record UnneededNodes(Map<String, List<Pod>> podsByUnneededNode, Map<String, String> unremovableReasons) {

    static final String SCALE_DOWN_DISABLED_ANNOTATION = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
    private static final double UTILIZATION_THRESHOLD = 0.5;

    /**
     * @param simulation a simulation that contains these nodes and pods
     */
    static UnneededNodes compute(
            List<Node> nodes,
            Collection<Pod> pods,
            List<NodeGroup> groups,
            Collection<PodDisruptionBudget> budgets,
            SchedulingSimulation simulation) {
        Map<String, List<Pod>> unneeded = new LinkedHashMap<>();
        Map<String, String> unremovable = new LinkedHashMap<>();
        Map<String, Integer> sizes = new HashMap<>();
        nodes.forEach(
                node -> findNodeGroup(node, groups).ifPresent(group -> sizes.merge(group.name(), 1, Integer::sum)));
        Set<String> targets = new HashSet<>();
        Map<String, List<Pod>> moving = pods.stream()
                .filter(EvictionRules::needsRescheduling)
                .collect(Collectors.groupingBy(pod -> pod.getSpec().getNodeName()));
        for (Node node : nodes) {
            NodeGroup group = findNodeGroup(node, groups).orElse(null);
            if (group == null) {
                continue;
            }
            String name = node.getMetadata().getName();
            List<Pod> podsToMove = moving.getOrDefault(name, List.of());
            Optional<String> reason = Optional.<String>empty()
                    .or(() -> targets.contains(name)
                            ? Optional.of("is the destination for pods of another node")
                            : Optional.empty())
                    .or(() -> sizes.getOrDefault(group.name(), 0) <= group.minSize()
                            ? Optional.of("its node group is at its minimum size")
                            : Optional.empty())
                    .or(() -> findUnremovableReason(node, simulation.nodeInfo(name), podsToMove, budgets));
            if (reason.isEmpty() && !simulation.tryDrain(node, podsToMove, targets)) {
                reason = Optional.of("its pods fit on no other node");
            }
            reason.ifPresentOrElse(explanation -> unremovable.put(name, explanation), () -> {
                unneeded.put(name, podsToMove);
                sizes.merge(group.name(), -1, Integer::sum);
            });
        }
        return new UnneededNodes(unneeded, unremovable);
    }

    private static Optional<NodeGroup> findNodeGroup(Node node, List<NodeGroup> groups) {
        return groups.stream()
                .filter(group -> group.contains(node.getMetadata().getName()))
                .findFirst();
    }

    /** Returns why the node cannot be removed, regardless of the other nodes. */
    private static Optional<String> findUnremovableReason(
            Node node, NodeInfo nodeInfo, List<Pod> podsToMove, Collection<PodDisruptionBudget> budgets) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(node.getMetadata().getAnnotations(), Map.of());
        if ("true".equals(annotations.get(SCALE_DOWN_DISABLED_ANNOTATION))) {
            return Optional.of("has the annotation " + SCALE_DOWN_DISABLED_ANNOTATION);
        }
        double used = Math.max(
                utilization(nodeInfo, PodRequests.CPU_RESOURCE), utilization(nodeInfo, PodRequests.MEMORY_RESOURCE));
        if (used >= UTILIZATION_THRESHOLD) {
            return Optional.of("%.0f%% of its resources are requested".formatted(100 * used));
        }
        List<PodInfo> podInfos = new ArrayList<>();
        for (Pod pod : podsToMove) {
            Optional<String> blocker = EvictionRules.findBlockingReason(pod, hasDisruptionBudget(pod, budgets));
            if (blocker.isPresent()) {
                return Optional.of("pod " + Key.of(pod) + " " + blocker.get());
            }
            podInfos.add(PodInfo.of(pod));
        }
        return DisruptionBudgets.findPodsViolatingPdbs(podInfos, budgets).stream()
                .findFirst()
                .map(pod -> "pod " + Key.of(pod.pod()) + " has a disruption budget that allows no disruption");
    }

    private static double utilization(NodeInfo node, String resource) {
        return (double) node.requested(resource) / Math.max(1, node.allocatable(resource));
    }

    private static boolean hasDisruptionBudget(Pod pod, Collection<PodDisruptionBudget> budgets) {
        return budgets.stream()
                .anyMatch(budget -> budget.getMetadata()
                                .getNamespace()
                                .equals(pod.getMetadata().getNamespace())
                        && LabelSelectors.matches(
                                budget.getSpec().getSelector(),
                                pod.getMetadata().getLabels()));
    }
}
