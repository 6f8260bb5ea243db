package io.davit.locations.command;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PreferredSchedulingTerm;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds scheduling constraints to a helper pod, without weakening those that it has.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/">Assigning Pods to Nodes</a>
 */
public final class PodPlacement {

    public static final int MAX_WEIGHT = 100;

    private PodPlacement() {}

    /** Adds the tolerations of a workload, except those for unhealthy and cordoned nodes. */
    public static void copyTolerations(PodSpec pod, PodSpec workload) {
        addTolerations(
                pod,
                workload.getTolerations().stream()
                        .filter(each -> each.getKey() == null || !each.getKey().startsWith("node.kubernetes.io/"))
                        .toList());
    }

    static void addTolerations(PodSpec pod, List<Toleration> additional) {
        pod.setTolerations(Stream.concat(pod.getTolerations().stream(), additional.stream())
                .distinct()
                .toList());
    }

    static void tolerateAll(PodSpec pod) {
        addTolerations(
                pod, List.of(new TolerationBuilder().withOperator("Exists").build()));
    }

    static boolean toleratesAll(PodSpec pod) {
        return pod.getTolerations().stream().anyMatch(each -> each.getKey() == null && each.getEffect() == null);
    }

    /** Adds a node selector. For a label that the pod selects already, its own value stays. */
    public static void addNodeSelector(PodSpec pod, Map<String, String> labels) {
        Map<String, String> all = new HashMap<>(labels);
        all.putAll(pod.getNodeSelector());
        pod.setNodeSelector(all);
    }

    public static void addNodeAffinity(PodSpec pod, @Nullable NodeAffinity additional) {
        if (additional != null) {
            ensureNodeAffinity(pod)
                    .getPreferredDuringSchedulingIgnoredDuringExecution()
                    .addAll(additional.getPreferredDuringSchedulingIgnoredDuringExecution());
            Optional.ofNullable(additional.getRequiredDuringSchedulingIgnoredDuringExecution())
                    .ifPresent(nodes -> addRequiredTerms(pod, nodes.getNodeSelectorTerms()));
        }
    }

    /** Requires one of the terms. Terms are alternatives, so each is combined with each that the pod has. */
    public static void addRequiredTerms(PodSpec pod, List<NodeSelectorTerm> terms) {
        NodeSelector existing = ensureNodeAffinity(pod).getRequiredDuringSchedulingIgnoredDuringExecution();
        List<NodeSelectorTerm> combined = existing == null
                ? terms
                : existing.getNodeSelectorTerms().stream()
                        .flatMap(one -> terms.stream().map(other -> intersect(one, other)))
                        .toList();
        ensureNodeAffinity(pod).setRequiredDuringSchedulingIgnoredDuringExecution(new NodeSelector(combined));
    }

    public static void addPreferredTerm(PodSpec pod, NodeSelectorTerm term) {
        ensureNodeAffinity(pod)
                .getPreferredDuringSchedulingIgnoredDuringExecution()
                .add(new PreferredSchedulingTerm(term, MAX_WEIGHT));
    }

    public static NodeSelectorTerm nodeSelectorTerm(String label, String operator, Collection<String> values) {
        return new NodeSelectorTerm(
                List.of(new NodeSelectorRequirement(label, operator, List.copyOf(values))), List.of());
    }

    /** Returns the pod's affinity, which is added if it has none. */
    public static Affinity ensureAffinity(PodSpec pod) {
        if (pod.getAffinity() == null) {
            pod.setAffinity(new Affinity());
        }
        return pod.getAffinity();
    }

    private static NodeSelectorTerm intersect(NodeSelectorTerm one, NodeSelectorTerm other) {
        return one.edit()
                .addAllToMatchExpressions(other.getMatchExpressions())
                .addAllToMatchFields(other.getMatchFields())
                .build();
    }

    private static NodeAffinity ensureNodeAffinity(PodSpec pod) {
        if (ensureAffinity(pod).getNodeAffinity() == null) {
            ensureAffinity(pod).setNodeAffinity(new NodeAffinity());
        }
        return ensureAffinity(pod).getNodeAffinity();
    }
}
