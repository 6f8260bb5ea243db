package io.davit.scheduler.plugin.topology;

import io.davit.scheduler.cluster.AffinityTerms;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodIndex.AssignedPod;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.ScorePlugin;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Score plugins that depend on the placement of other pods. */
public final class TopologyScores {

    /** The default constraints for pods without their own, which spread the pods of one controller. */
    static final List<TopologySpreadConstraint> DEFAULT_CONSTRAINTS = List.of(
            defaultConstraint("kubernetes.io/hostname", 3), defaultConstraint("topology.kubernetes.io/zone", 5));

    /** The raw score of a node that lacks a topology key. */
    private static final long INVALID_SCORE = -1;

    private TopologyScores() {}

    /**
     * Returns whether this is a default constraint. Compares by identity, because it is called for every scheduled pod.
     */
    @SuppressWarnings("ReferenceEquality")
    static boolean isDefaultConstraint(TopologySpreadConstraint constraint) {
        return constraint == DEFAULT_CONSTRAINTS.getFirst() || constraint == DEFAULT_CONSTRAINTS.getLast();
    }

    private static TopologySpreadConstraint defaultConstraint(String key, int skew) {
        return new TopologySpreadConstraintBuilder()
                .withTopologyKey(key)
                .withMaxSkew(skew)
                .withWhenUnsatisfiable("ScheduleAnyway")
                .build();
    }

    private static List<TopologySpreadConstraint> effectiveConstraints(PodInfo pod, List<NodeInfo> nodes) {
        if (!pod.pod().getSpec().getTopologySpreadConstraints().isEmpty()) {
            return TopologySpreadFilter.filterConstraints(pod, "ScheduleAnyway");
        }
        return pod.controllerUid().isEmpty()
                ? List.of()
                : DEFAULT_CONSTRAINTS.stream()
                        .filter(each -> nodes.stream().allMatch(node -> node.label(each.getTopologyKey()) != null))
                        .toList();
    }

    /** Prefers nodes whose domains have fewer matching pods. */
    public static long[] scorePodTopologySpread(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster) {
        List<TopologySpreadConstraint> constraints = effectiveConstraints(pod, nodes);
        if (constraints.isEmpty()) {
            return new long[nodes.size()];
        }
        List<SpreadDomainCounts> counts = constraints.stream()
                .map(each -> SpreadDomainCounts.of(pod, each, constraints, cluster))
                .toList();
        double[] weights = counts.stream()
                .mapToDouble(each -> Math.log(each.domains().size() + 2.0))
                .toArray();
        long[] sums = ScorePlugin.scoreEach(nodes, node -> {
            double sum = 0;
            for (int i = 0; i < counts.size(); i++) {
                TopologySpreadConstraint constraint = constraints.get(i);
                String domain = node.label(constraint.getTopologyKey());
                if (domain == null) {
                    return INVALID_SCORE;
                }
                sum += counts.get(i).podCountIn(domain) * weights[i] + constraint.getMaxSkew() - 1;
            }
            return Math.round(sum);
        });
        LongSummaryStatistics all =
                Arrays.stream(sums).filter(sum -> sum != INVALID_SCORE).summaryStatistics();
        return Arrays.stream(sums)
                .map(sum -> sum == INVALID_SCORE
                        ? 0
                        : all.getMax() == 0
                                ? ScorePlugin.MAX_SCORE
                                : ScorePlugin.MAX_SCORE * (all.getMax() + all.getMin() - sum) / all.getMax())
                .toArray();
    }

    /** Scores nodes by the preferred inter-pod affinity of this pod and of existing pods. */
    public static long[] scoreInterPodAffinity(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster) {
        AffinityWeights affinityWeights = new AffinityWeights(cluster);
        if (pod.affinityTerms().hasPreferredTerms()) {
            for (AssignedPod each : cluster.podIndex()
                    .findCandidatePodsForTerms(pod.affinityTerms().preferredTerms())) {
                affinityWeights.add(pod.affinityTerms().preferredAffinity(), 1, pod, each.pod(), each.node());
                affinityWeights.add(pod.affinityTerms().preferredAntiAffinity(), -1, pod, each.pod(), each.node());
            }
        }
        for (AssignedPod each : cluster.podIndex().findPodsWithAffinityFor(pod)) {
            AffinityTerms terms = each.pod().affinityTerms();
            affinityWeights.add(terms.preferredAffinity(), 1, each.pod(), pod, each.node());
            affinityWeights.add(terms.preferredAntiAffinity(), -1, each.pod(), pod, each.node());
            terms.affinity().forEach(term -> affinityWeights.add(term, 1, each.pod(), pod, each.node()));
        }
        if (affinityWeights.weights.isEmpty()) {
            return new long[nodes.size()];
        }
        long[] sums = ScorePlugin.scoreEach(nodes, affinityWeights::scoreOf);
        LongSummaryStatistics all = Arrays.stream(sums).summaryStatistics();
        long range = all.getMax() - all.getMin();
        return Arrays.stream(sums)
                .map(sum -> range == 0 ? 0 : ScorePlugin.MAX_SCORE * (sum - all.getMin()) / range)
                .toArray();
    }

    /** Accumulates affinity weights by topology key and domain. */
    private static final class AffinityWeights {

        private final ClusterSnapshot cluster;
        private final Map<String, Map<String, Long>> weights = new HashMap<>();

        AffinityWeights(ClusterSnapshot cluster) {
            this.cluster = cluster;
        }

        void add(List<WeightedPodAffinityTerm> terms, int sign, PodInfo owner, PodInfo info, NodeInfo node) {
            for (WeightedPodAffinityTerm term : terms) {
                add(term.getPodAffinityTerm(), (long) sign * term.getWeight(), owner, info, node);
            }
        }

        void add(PodAffinityTerm term, long weight, PodInfo owner, PodInfo info, NodeInfo node) {
            String value = node.label(term.getTopologyKey());
            if (value != null && AffinityTerms.matches(term, owner, info, cluster)) {
                weights.computeIfAbsent(term.getTopologyKey(), unused -> new HashMap<>())
                        .merge(value, weight, Long::sum);
            }
        }

        long scoreOf(NodeInfo node) {
            long sum = 0;
            for (Map.Entry<String, Map<String, Long>> key : weights.entrySet()) {
                String value = node.label(key.getKey());
                sum += value == null ? 0 : key.getValue().getOrDefault(value, 0L);
            }
            return sum;
        }
    }
}
