package io.davit.scheduler.plugin.topology;

import io.davit.operator.client.LabelSelectors;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodIndex.AssignedPod;
import io.davit.scheduler.cluster.PodIndex.ControllerPodCount;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.nodes.NodeFilters;
import io.davit.scheduler.predicates.NodeMatcher;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The domains of a topology spread constraint, and the number of matching pods in each.
 *
 * @param podCounts omits domains without pods
 */
record SpreadDomainCounts(Set<String> domains, Map<String, Integer> podCounts) {

    /**
     * @param allConstraints all constraints of the pod; a node counts only if it has all their topology keys
     */
    static SpreadDomainCounts of(
            PodInfo pod,
            TopologySpreadConstraint constraint,
            List<TopologySpreadConstraint> allConstraints,
            ClusterSnapshot cluster) {
        String key = constraint.getTopologyKey();
        List<String> keys = allConstraints.stream()
                .map(TopologySpreadConstraint::getTopologyKey)
                .toList();
        boolean anyNode = includesAllNodes(pod, constraint);
        Predicate<NodeInfo> counts = node -> hasAllLabels(node, keys) && (anyNode || isEligible(node, pod, constraint));
        Map<String, Integer> pods = new HashMap<>();
        if (TopologyScores.isDefaultConstraint(constraint)) {
            for (ControllerPodCount each : cluster.podIndex().podCountsByNode(pod.controllerUid())) {
                if (counts.test(each.node())) {
                    pods.merge(String.valueOf(each.node().label(key)), each.count(), Integer::sum);
                }
            }
        } else {
            for (AssignedPod each : cluster.podIndex().findCandidatePods(constraint.getLabelSelector())) {
                if (matches(constraint, pod, each.pod()) && counts.test(each.node())) {
                    pods.merge(String.valueOf(each.node().label(key)), 1, Integer::sum);
                }
            }
        }
        return new SpreadDomainCounts(
                anyNode ? cluster.topology().domains(key, keys) : eligibleDomains(pod, constraint, keys, cluster),
                pods);
    }

    private static Set<String> eligibleDomains(
            PodInfo pod, TopologySpreadConstraint constraint, List<String> keys, ClusterSnapshot cluster) {
        Set<String> domains = new HashSet<>();
        for (NodeInfo node : cluster.nodes()) {
            if (includesNode(node, pod, constraint, keys)) {
                domains.add(String.valueOf(node.label(constraint.getTopologyKey())));
            }
        }
        return domains;
    }

    int podCountIn(String domain) {
        return podCounts.getOrDefault(domain, 0);
    }

    /** Returns the smallest pod count of any domain. */
    int minCount() {
        return podCounts.size() < domains.size()
                ? 0
                : podCounts.values().stream().mapToInt(Integer::intValue).min().orElse(0);
    }

    /** Returns a copy with one domain's count adjusted. */
    SpreadDomainCounts withAdjustedCount(String domain, int difference) {
        Map<String, Integer> changed = new HashMap<>(podCounts);
        int now = podCountIn(domain) + difference;
        if (now == 0) {
            changed.remove(domain);
        } else {
            changed.put(domain, now);
        }
        return new SpreadDomainCounts(domains, changed);
    }

    /** Returns whether the constraint's node inclusion policies admit every node that has the topology keys. */
    private static boolean includesAllNodes(PodInfo pod, TopologySpreadConstraint constraint) {
        return !"Honor".equals(constraint.getNodeTaintsPolicy())
                && ("Ignore".equals(constraint.getNodeAffinityPolicy())
                        || NodeFilters.hasNoNodeConstraints(pod.pod().getSpec()));
    }

    static boolean includesNode(NodeInfo node, PodInfo pod, TopologySpreadConstraint constraint, List<String> keys) {
        return hasAllLabels(node, keys) && (includesAllNodes(pod, constraint) || isEligible(node, pod, constraint));
    }

    private static boolean hasAllLabels(NodeInfo node, List<String> keys) {
        for (String key : keys) {
            if (node.label(key) == null) {
                return false;
            }
        }
        return true;
    }

    private static boolean isEligible(NodeInfo node, PodInfo pod, TopologySpreadConstraint constraint) {
        PodSpec spec = pod.pod().getSpec();
        return ("Ignore".equals(constraint.getNodeAffinityPolicy())
                        || NodeMatcher.matchesSelectorAndAffinity(spec, node.node()))
                && (!"Honor".equals(constraint.getNodeTaintsPolicy())
                        || Taints.findUntolerated(
                                        node.taints(),
                                        spec.getTolerations(),
                                        List.of(Taints.NO_SCHEDULE, Taints.NO_EXECUTE))
                                .isEmpty());
    }

    static boolean matches(TopologySpreadConstraint constraint, PodInfo pod, PodInfo other) {
        return other.namespace().equals(pod.namespace())
                && !other.isTerminating()
                && LabelSelectors.matches(constraint.getLabelSelector(), other.labels());
    }
}
