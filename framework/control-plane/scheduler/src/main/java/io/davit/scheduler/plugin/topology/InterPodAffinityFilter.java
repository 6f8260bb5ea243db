package io.davit.scheduler.plugin.topology;

import io.davit.scheduler.cluster.AffinityTerms;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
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

    public static NodeCheck preFilter(PodInfo pod, ClusterSnapshot cluster) {
        List<PodAffinityTerm> affinity = pod.affinityTerms().affinity();
        List<PodAffinityTerm> antiAffinity = pod.affinityTerms().antiAffinity();
        List<String> affinityKeys = topologyKeys(affinity);
        DomainCounts affinityCounts = new DomainCounts(
                affinity.isEmpty()
                        ? List.of()
                        : cluster.podIndex()
                                .findCandidatePods(affinity.getFirst().getLabelSelector()),
                other -> matchesAll(affinity, pod, other, cluster) ? affinityKeys : List.of());
        DomainCounts antiAffinityCounts = new DomainCounts(
                antiAffinity.isEmpty() ? List.of() : cluster.podIndex().findCandidatePodsForTerms(antiAffinity),
                other -> matchingTopologyKeys(antiAffinity, pod, other, cluster));
        DomainCounts existingAntiAffinityCounts = new DomainCounts(
                cluster.podIndex().findPodsWithAffinityFor(pod),
                other -> matchingTopologyKeys(other.affinityTerms().antiAffinity(), other, pod, cluster));
        // The first pod of a group with affinity to itself may be scheduled anywhere.
        boolean first = affinityCounts.isEmpty() && matchesAll(affinity, pod, pod, cluster);
        return node -> {
            for (String key : affinityKeys) {
                if (node.label(key) == null || !(first || affinityCounts.countInDomain(node, key) > 0)) {
                    return Reason.unresolvable("node(s) didn't match pod affinity rules");
                }
            }
            if (!antiAffinity.isEmpty() && antiAffinityCounts.hasMatchInAnyDomain(node)) {
                return Reason.resolvableByPreemption("node(s) didn't match pod anti-affinity rules");
            }
            return existingAntiAffinityCounts.hasMatchInAnyDomain(node)
                    ? Reason.resolvableByPreemption("node(s) didn't satisfy existing pods anti-affinity rules")
                    : List.of();
        };
    }

    private static List<String> topologyKeys(List<PodAffinityTerm> terms) {
        return terms.stream().map(PodAffinityTerm::getTopologyKey).toList();
    }

    private static boolean matchesAll(
            List<PodAffinityTerm> terms, PodInfo pod, PodInfo other, ClusterSnapshot cluster) {
        return terms.stream().allMatch(term -> AffinityTerms.matches(term, pod, other, cluster));
    }

    /** Returns the topology keys of the pod's terms that match the other pod. */
    private static List<String> matchingTopologyKeys(
            List<PodAffinityTerm> terms, PodInfo pod, PodInfo other, ClusterSnapshot cluster) {
        return terms.isEmpty()
                ? List.of()
                : topologyKeys(terms.stream()
                        .filter(term -> AffinityTerms.matches(term, pod, other, cluster))
                        .toList());
    }
}
