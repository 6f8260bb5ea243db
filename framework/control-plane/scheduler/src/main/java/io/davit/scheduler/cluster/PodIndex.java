package io.davit.scheduler.cluster;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Indexes scheduled pods, to find those that a selector may match and those whose affinity terms may match a pod.
 *
 * <p>A lookup uses only one label of the selector, so callers must still match the results against the full selector.
 */
public final class PodIndex {

    /** The index key for selectors that require no specific label value. */
    private static final String WILDCARD_KEY = "";

    private final Map<String, Map<String, AssignedPod>> byLabel = new HashMap<>();
    private final Map<String, Map<String, AssignedPod>> byAffinityLabel = new HashMap<>();
    private final Map<String, AssignedPod> allPods = new HashMap<>();

    /** By controller UID, then by node name. */
    private final Map<String, Map<String, ControllerPodCount>> byController = new HashMap<>();

    /** A pod with its node. */
    public record AssignedPod(NodeInfo node, PodInfo pod) {}

    /**
     * The pods of one controller on one node.
     *
     * @param count excludes terminating pods
     */
    public record ControllerPodCount(NodeInfo node, int count) {}

    static PodIndex of(Collection<NodeInfo> nodes) {
        PodIndex index = new PodIndex();
        nodes.forEach(index::add);
        return index;
    }

    /** Adds a node's pods. */
    void add(NodeInfo node) {
        node.pods().forEach(pod -> add(node, pod));
    }

    void add(NodeInfo node, PodInfo pod) {
        AssignedPod located = new AssignedPod(node, pod);
        AssignedPod before = allPods.put(pod.uid(), located);
        if (before != null) {
            adjustControllerPodCount(before, -1);
        }
        adjustControllerPodCount(located, 1);
        pod.labels().forEach((key, value) -> put(byLabel, indexKey(key, value), located));
        affinityIndexKeys(pod).forEach(label -> put(byAffinityLabel, label, located));
    }

    void remove(PodInfo pod) {
        AssignedPod before = allPods.remove(pod.uid());
        if (before != null) {
            adjustControllerPodCount(before, -1);
        }
        pod.labels().forEach((key, value) -> removeFromIndex(byLabel, indexKey(key, value), pod));
        affinityIndexKeys(pod).forEach(label -> removeFromIndex(byAffinityLabel, label, pod));
    }

    /** Returns the pods that the selector may match. */
    public Collection<AssignedPod> findCandidatePods(@Nullable LabelSelector selector) {
        String label = indexKey(selector);
        return label.equals(WILDCARD_KEY)
                ? allPods.values()
                : byLabel.getOrDefault(label, Map.of()).values();
    }

    private void adjustControllerPodCount(AssignedPod assignedPod, int difference) {
        PodInfo pod = assignedPod.pod();
        if (pod.controllerUid().isEmpty() || pod.isTerminating()) {
            return;
        }
        Map<String, ControllerPodCount> nodes =
                byController.computeIfAbsent(pod.controllerUid(), unused -> new HashMap<>());
        String name = assignedPod.node().name();
        ControllerPodCount before = nodes.get(name);
        int count = (before == null ? 0 : before.count()) + difference;
        if (count > 0) {
            nodes.put(name, new ControllerPodCount(assignedPod.node(), count));
        } else {
            nodes.remove(name);
        }
        if (nodes.isEmpty()) {
            byController.remove(pod.controllerUid());
        }
    }

    /** Returns the pod count of a controller on each node. */
    public Collection<ControllerPodCount> podCountsByNode(String controllerUid) {
        return byController.getOrDefault(controllerUid, Map.of()).values();
    }

    /** Returns the pods that any of the terms may match. */
    public Collection<AssignedPod> findCandidatePodsForTerms(List<PodAffinityTerm> terms) {
        if (terms.size() == 1) {
            return findCandidatePods(terms.getFirst().getLabelSelector());
        }
        Map<String, AssignedPod> found = new LinkedHashMap<>();
        terms.forEach(term -> findCandidatePods(term.getLabelSelector())
                .forEach(each -> found.put(each.pod().uid(), each)));
        return found.values();
    }

    /** Returns the pods whose affinity or anti-affinity terms may match this pod. */
    public Collection<AssignedPod> findPodsWithAffinityFor(PodInfo pod) {
        if (byAffinityLabel.isEmpty()) {
            return List.of();
        }
        Map<String, AssignedPod> found = new LinkedHashMap<>(byAffinityLabel.getOrDefault(WILDCARD_KEY, Map.of()));
        pod.labels()
                .forEach((key, value) -> found.putAll(byAffinityLabel.getOrDefault(indexKey(key, value), Map.of())));
        return found.values();
    }

    /** Returns an index label for each affinity term of the pod. */
    private static Set<String> affinityIndexKeys(PodInfo pod) {
        AffinityTerms terms = pod.affinityTerms();
        if (terms.isEmpty()) {
            return Set.of();
        }
        Set<String> labels = new HashSet<>();
        Stream.of(terms.affinity(), terms.antiAffinity(), terms.preferredTerms())
                .flatMap(List::stream)
                .forEach(term -> labels.add(indexKey(term.getLabelSelector())));
        return labels;
    }

    private static String indexKey(@Nullable LabelSelector selector) {
        Map<String, String> labels = selector == null ? null : selector.getMatchLabels();
        if (labels == null || labels.isEmpty()) {
            return WILDCARD_KEY;
        }
        Map.Entry<String, String> first = labels.entrySet().iterator().next();
        return indexKey(first.getKey(), first.getValue());
    }

    private static String indexKey(String key, String value) {
        return key + "=" + value;
    }

    private static void put(Map<String, Map<String, AssignedPod>> index, String label, AssignedPod assignedPod) {
        index.computeIfAbsent(label, unused -> new LinkedHashMap<>())
                .put(assignedPod.pod().uid(), assignedPod);
    }

    private static void removeFromIndex(Map<String, Map<String, AssignedPod>> index, String label, PodInfo pod) {
        Map<String, AssignedPod> existing = index.get(label);
        if (existing != null && existing.remove(pod.uid()) != null && existing.isEmpty()) {
            index.remove(label);
        }
    }
}
