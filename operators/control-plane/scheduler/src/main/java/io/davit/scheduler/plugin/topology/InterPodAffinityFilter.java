package io.davit.scheduler.plugin.topology;

import io.davit.scheduler.cluster.AffinityTerms;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin.Check;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import java.util.List;

/**
 * Enforces required inter-pod affinity and anti-affinity.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity">Inter-pod
 *     affinity</a>
 */
public final class InterPodAffinityFilter {

    private InterPodAffinityFilter() {}

    public static Check of(PodInfo pod, ClusterSnapshot cluster) {
        List<PodAffinityTerm> near = pod.terms().near();
        List<PodAffinityTerm> apart = pod.terms().apart();
        List<String> wantedKeys = keys(near);
        DomainCounts wanted = new DomainCounts(
                near.isEmpty()
                        ? List.of()
                        : cluster.pods().meant(near.getFirst().getLabelSelector()),
                other -> meanAll(near, pod, other, cluster) ? wantedKeys : List.of());
        DomainCounts shunned = new DomainCounts(
                apart.isEmpty() ? List.of() : cluster.pods().meantByAny(apart),
                other -> meaning(apart, pod, other, cluster));
        DomainCounts shunning = new DomainCounts(
                cluster.pods().choosyAbout(pod), other -> meaning(other.terms().apart(), other, pod, cluster));
        // The first pod of a group with affinity to itself may be scheduled anywhere.
        boolean first = wanted.isEmpty() && meanAll(near, pod, pod, cluster);
        return node -> {
            for (String key : wantedKeys) {
                if (node.label(key) == null || !(first || wanted.at(node, key) > 0)) {
                    return Reason.lasting("node(s) didn't match pod affinity rules");
                }
            }
            if (!apart.isEmpty() && shunned.isAnyNear(node)) {
                return Reason.solvable("node(s) didn't match pod anti-affinity rules");
            }
            return shunning.isAnyNear(node)
                    ? Reason.solvable("node(s) didn't satisfy existing pods anti-affinity rules")
                    : List.of();
        };
    }

    private static List<String> keys(List<PodAffinityTerm> terms) {
        return terms.stream().map(PodAffinityTerm::getTopologyKey).toList();
    }

    private static boolean meanAll(List<PodAffinityTerm> terms, PodInfo pod, PodInfo other, ClusterSnapshot cluster) {
        return terms.stream().allMatch(term -> AffinityTerms.mean(term, pod, other, cluster));
    }

    /** Returns the topology keys of the pod's terms that match the other pod. */
    private static List<String> meaning(
            List<PodAffinityTerm> terms, PodInfo pod, PodInfo other, ClusterSnapshot cluster) {
        return terms.isEmpty()
                ? List.of()
                : keys(terms.stream()
                        .filter(term -> AffinityTerms.mean(term, pod, other, cluster))
                        .toList());
    }
}
