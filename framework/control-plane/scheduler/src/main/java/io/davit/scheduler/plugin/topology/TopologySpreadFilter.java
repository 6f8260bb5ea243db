package io.davit.scheduler.plugin.topology;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Objects;

/**
 * Enforces topology spread constraints with {@code DoNotSchedule}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/">Pod topology
 *     spread constraints</a>
 */
public final class TopologySpreadFilter {

    private static final String CONSTRAINTS_NOT_MATCHED_REASON = "node(s) didn't match pod topology spread constraints";

    private TopologySpreadFilter() {}

    /**
     * @param selfMatch whether the constraint's selector matches the pod itself
     */
    private record ConstraintState(
            PodInfo pod,
            TopologySpreadConstraint constraint,
            List<String> topologyKeys,
            SpreadDomainCounts domainCounts,
            int minCount,
            boolean selfMatch) {

        static ConstraintState of(
                PodInfo pod,
                TopologySpreadConstraint constraint,
                List<TopologySpreadConstraint> all,
                ClusterSnapshot cluster) {
            SpreadDomainCounts domainCounts = SpreadDomainCounts.of(pod, constraint, all, cluster);
            return new ConstraintState(
                    pod,
                    constraint,
                    all.stream().map(TopologySpreadConstraint::getTopologyKey).toList(),
                    domainCounts,
                    domainCounts.minCount(),
                    SpreadDomainCounts.matches(constraint, pod, pod));
        }

        boolean satisfiesMaxSkew(NodeInfo node, String domain) {
            int difference =
                    node == node.original() || !SpreadDomainCounts.includesNode(node, pod, constraint, topologyKeys)
                            ? 0
                            : matchCount(node) - matchCount(node.original());
            int min = difference == 0
                    ? minCount
                    : domainCounts.withAdjustedCount(domain, difference).minCount();
            boolean belowMinDomains =
                    domainCounts.domains().size() < Objects.requireNonNullElse(constraint.getMinDomains(), 1);
            return domainCounts.podCountIn(domain) + difference + (selfMatch ? 1 : 0) - (belowMinDomains ? 0 : min)
                    <= constraint.getMaxSkew();
        }

        private int matchCount(NodeInfo node) {
            int count = 0;
            for (PodInfo other : node.pods()) {
                count += SpreadDomainCounts.matches(constraint, pod, other) ? 1 : 0;
            }
            return count;
        }
    }

    public static NodeCheck preFilter(PodInfo pod, ClusterSnapshot cluster) {
        List<TopologySpreadConstraint> constraints = filterConstraints(pod, "DoNotSchedule");
        if (constraints.isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        List<ConstraintState> spreads = constraints.stream()
                .map(constraint -> ConstraintState.of(pod, constraint, constraints, cluster))
                .toList();
        return node -> {
            for (ConstraintState each : spreads) {
                String domain = node.label(each.constraint().getTopologyKey());
                if (domain == null) {
                    return Reason.unresolvable(CONSTRAINTS_NOT_MATCHED_REASON + " (missing required label)");
                }
                if (!each.satisfiesMaxSkew(node, domain)) {
                    return Reason.resolvableByPreemption(CONSTRAINTS_NOT_MATCHED_REASON);
                }
            }
            return List.of();
        };
    }

    static List<TopologySpreadConstraint> filterConstraints(PodInfo pod, String whenUnsatisfiable) {
        return pod.pod().getSpec().getTopologySpreadConstraints().stream()
                .filter(constraint -> constraint.getWhenUnsatisfiable().equals(whenUnsatisfiable))
                .toList();
    }
}
