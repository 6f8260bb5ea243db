package io.davit.scheduler.plugin.topology;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodIndex.AssignedPod;
import io.davit.scheduler.cluster.PodInfo;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Counts the matching pods in each topology domain, such as a zone. */
final class DomainCounts {

    private final Function<PodInfo, List<String>> topologyKeyExtractor;
    private final Map<Domain, Integer> counts = new HashMap<>();

    private record Domain(String key, String value) {}

    /**
     * @param pods the candidate pods
     * @param topologyKeyExtractor returns the topology keys under which a pod is counted, once per occurrence
     */
    DomainCounts(Collection<AssignedPod> pods, Function<PodInfo, List<String>> topologyKeyExtractor) {
        this.topologyKeyExtractor = topologyKeyExtractor;
        for (AssignedPod each : pods) {
            for (String key : topologyKeyExtractor.apply(each.pod())) {
                String value = each.node().label(key);
                if (value != null) {
                    counts.merge(new Domain(key, value), 1, Integer::sum);
                }
            }
        }
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    /** Returns whether any domain of the node has a matching pod. The node may be a copy with different pods. */
    boolean hasMatchInAnyDomain(NodeInfo node) {
        if (counts.isEmpty() && node == node.original()) {
            return false;
        }
        for (String key : node.labels().keySet()) {
            if (countInDomain(node, key) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the count in the node's domain for this topology key. */
    int countInDomain(NodeInfo node, String key) {
        String value = node.label(key);
        if (value == null) {
            return 0;
        }
        int count = counts.getOrDefault(new Domain(key, value), 0);
        return node == node.original() ? count : count + countOnNode(node, key) - countOnNode(node.original(), key);
    }

    private int countOnNode(NodeInfo node, String key) {
        int count = 0;
        for (PodInfo pod : node.pods()) {
            for (String each : topologyKeyExtractor.apply(pod)) {
                count += each.equals(key) ? 1 : 0;
            }
        }
        return count;
    }
}
