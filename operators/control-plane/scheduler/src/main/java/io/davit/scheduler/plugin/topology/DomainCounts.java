package io.davit.scheduler.plugin.topology;

import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.cluster.PodIndex.Located;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** How many pods there are in each domain of the topology, such as one zone, that something is about. */
final class DomainCounts {

    private final Function<PodDemand, List<String>> keys;
    private final Map<Domain, Integer> counts = new HashMap<>();

    private record Domain(String key, String value) {}

    /**
     * @param pods all that may count
     * @param keys the labels of nodes by which a pod counts, one for each time that it does
     */
    DomainCounts(Collection<Located> pods, Function<PodDemand, List<String>> keys) {
        this.keys = keys;
        for (Located each : pods) {
            for (String key : keys.apply(each.pod())) {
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

    /** Whether there are any in a domain of the node, which may be a copy with other pods. */
    boolean isAnyNear(NodeState node) {
        if (counts.isEmpty() && node == node.origin()) {
            return false;
        }
        for (String key : node.labels().keySet()) {
            if (at(node, key) > 0) {
                return true;
            }
        }
        return false;
    }

    /** How many there are in the node's domain of this label. */
    int at(NodeState node, String key) {
        String value = node.label(key);
        if (value == null) {
            return 0;
        }
        int count = counts.getOrDefault(new Domain(key, value), 0);
        return node == node.origin() ? count : count + on(node, key) - on(node.origin(), key);
    }

    private int on(NodeState node, String key) {
        int count = 0;
        for (PodDemand pod : node.pods()) {
            for (String each : keys.apply(pod)) {
                count += each.equals(key) ? 1 : 0;
            }
        }
        return count;
    }
}
