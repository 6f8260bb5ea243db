package io.davit.scheduler.cluster;

import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A pod's affinity and anti-affinity terms. */
public record AffinityTerms(
        List<PodAffinityTerm> affinity,
        List<PodAffinityTerm> antiAffinity,
        List<WeightedPodAffinityTerm> preferredAffinity,
        List<WeightedPodAffinityTerm> preferredAntiAffinity) {

    private static final AffinityTerms EMPTY = new AffinityTerms(List.of(), List.of(), List.of(), List.of());

    public static AffinityTerms of(PodSpec spec) {
        Affinity affinity = spec.getAffinity();
        if (affinity == null || (affinity.getPodAffinity() == null && affinity.getPodAntiAffinity() == null)) {
            return EMPTY;
        }
        var podAffinity = Optional.ofNullable(affinity.getPodAffinity());
        var podAntiAffinity = Optional.ofNullable(affinity.getPodAntiAffinity());
        return new AffinityTerms(
                podAffinity
                        .map(each -> each.getRequiredDuringSchedulingIgnoredDuringExecution())
                        .orElse(List.of()),
                podAntiAffinity
                        .map(each -> each.getRequiredDuringSchedulingIgnoredDuringExecution())
                        .orElse(List.of()),
                podAffinity
                        .map(each -> each.getPreferredDuringSchedulingIgnoredDuringExecution())
                        .orElse(List.of()),
                podAntiAffinity
                        .map(each -> each.getPreferredDuringSchedulingIgnoredDuringExecution())
                        .orElse(List.of()));
    }

    boolean isEmpty() {
        return affinity.isEmpty() && antiAffinity.isEmpty() && !hasPreferredTerms();
    }

    public boolean hasPreferredTerms() {
        return !preferredAffinity.isEmpty() || !preferredAntiAffinity.isEmpty();
    }

    /** Returns all preferred terms. */
    public List<PodAffinityTerm> preferredTerms() {
        return Stream.concat(preferredAffinity.stream(), preferredAntiAffinity.stream())
                .map(WeightedPodAffinityTerm::getPodAffinityTerm)
                .toList();
    }

    /**
     * Returns whether a term of one pod matches the other pod. A term without namespaces applies to its pod's
     * namespace.
     */
    public static boolean matches(PodAffinityTerm term, PodInfo pod, PodInfo other, ClusterSnapshot cluster) {
        boolean sameNamespace = term.getNamespaces().isEmpty() && term.getNamespaceSelector() == null;
        boolean within = sameNamespace
                ? other.namespace().equals(pod.namespace())
                : term.getNamespaces().contains(other.namespace())
                        || LabelSelectors.matches(
                                term.getNamespaceSelector(), cluster.namespaceLabels(other.namespace()));
        return within && LabelSelectors.matches(term.getLabelSelector(), other.labels());
    }
}
