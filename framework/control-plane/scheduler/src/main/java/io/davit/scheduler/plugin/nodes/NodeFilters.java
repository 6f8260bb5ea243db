package io.davit.scheduler.plugin.nodes;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.predicates.NodeMatcher;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Filters that depend only on the pod and the node. */
public final class NodeFilters {

    private static final List<String> BLOCKING_EFFECTS = List.of(Taints.NO_SCHEDULE, Taints.NO_EXECUTE);

    private NodeFilters() {}

    public static NodeCheck nodeUnschedulableFilter(PodInfo pod) {
        boolean tolerated = Taints.findUntolerated(
                        List.of(new TaintBuilder()
                                .withKey("node.kubernetes.io/unschedulable")
                                .withEffect(Taints.NO_SCHEDULE)
                                .build()),
                        pod.pod().getSpec().getTolerations(),
                        BLOCKING_EFFECTS)
                .isEmpty();
        return node ->
                tolerated || !node.isUnschedulable() ? List.of() : Reason.unresolvable("node(s) were unschedulable");
    }

    public static NodeCheck nodeNameFilter(PodInfo pod) {
        String name = pod.pod().getSpec().getNodeName();
        if (name == null || name.isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        return node -> name.equals(node.name())
                ? List.of()
                : Reason.unresolvable("node(s) didn't match the requested node name");
    }

    public static NodeCheck taintTolerationFilter(PodInfo pod) {
        return node -> node.taints().isEmpty()
                ? List.of()
                : Taints.findUntolerated(node.taints(), pod.pod().getSpec().getTolerations(), BLOCKING_EFFECTS)
                        .map(taint -> Reason.unresolvable("node(s) had untolerated taint(s)"))
                        .orElse(List.of());
    }

    /** Returns whether the pod places no restriction on nodes. */
    public static boolean hasNoNodeConstraints(PodSpec spec) {
        return (spec.getNodeSelector() == null || spec.getNodeSelector().isEmpty())
                && (spec.getAffinity() == null || spec.getAffinity().getNodeAffinity() == null);
    }

    /** Checks the node selector and affinity. If the affinity lists node names, other nodes get a separate reason. */
    public static NodeCheck nodeAffinityFilter(PodInfo pod) {
        PodSpec spec = pod.pod().getSpec();
        if (hasNoNodeConstraints(spec)) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        boolean selectsByName = NodeMatcher.requiredTerms(spec)
                .map(terms -> !terms.isEmpty()
                        && terms.stream()
                                .allMatch(term -> term.getMatchFields().stream()
                                        .anyMatch(field -> field.getOperator().equals("In"))))
                .orElse(false);
        return node -> {
            if (NodeMatcher.matchesSelectorAndAffinity(spec, node.node())) {
                return List.of();
            }
            boolean nameMatches = selectsByName
                    && NodeMatcher.requiredTerms(spec).orElse(List.of()).stream()
                            .flatMap(term -> term.getMatchFields().stream())
                            .anyMatch(field -> field.getValues().contains(node.name()));
            return Reason.unresolvable(
                    selectsByName && !nameMatches
                            ? "node(s) didn't satisfy plugin(s) [NodeAffinity]"
                            : "node(s) didn't match Pod's node affinity/selector");
        };
    }

    public static NodeCheck nodePortsFilter(PodInfo pod) {
        if (pod.hostPorts().isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        return node -> pod.hostPorts().stream()
                        .noneMatch(port -> node.pods().stream()
                                .flatMap(other -> other.hostPorts().stream())
                                .anyMatch(port::conflictsWith))
                ? List.of()
                : Reason.resolvableByPreemption("node(s) didn't have free ports for the requested pod ports");
    }

    public static NodeCheck nodeResourcesFitFilter(PodInfo pod, Set<String> ignoredResources) {
        Map<String, Long> requests = new LinkedHashMap<>(pod.requests());
        requests.values().removeIf(amount -> amount <= 0);
        requests.keySet().removeAll(ignoredResources);
        String[] resources = requests.keySet().toArray(String[]::new);
        long[] amounts = requests.values().stream().mapToLong(Long::longValue).toArray();
        return node -> {
            boolean tooManyPods = node.isAtPodLimit();
            boolean insufficient = false;
            for (int i = 0; i < resources.length; i++) {
                insufficient |= amounts[i] > node.freeAmount(resources[i]);
            }
            return tooManyPods || insufficient ? insufficientResourceReasons(node, requests, tooManyPods) : List.of();
        };
    }

    /** Returns the text of the reason for a node that has too little of a resource. */
    public static String insufficientMessage(String resource) {
        return "Insufficient " + resource;
    }

    private static List<Reason> insufficientResourceReasons(
            NodeInfo node, Map<String, Long> requests, boolean tooManyPods) {
        List<Reason> reasons = new ArrayList<>();
        if (tooManyPods) {
            reasons.add(new Reason("Too many pods", true));
        }
        requests.forEach((resource, amount) -> {
            if (amount > node.freeAmount(resource)) {
                reasons.add(new Reason(insufficientMessage(resource), amount <= node.allocatable(resource)));
            }
        });
        return reasons;
    }
}
