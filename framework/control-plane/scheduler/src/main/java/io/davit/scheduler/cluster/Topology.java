package io.davit.scheduler.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The topology domains, such as zones, derived from node labels. */
public final class Topology {

    private final List<NodeInfo> nodes;
    private final Map<List<String>, Set<String>> domainCache = new HashMap<>();

    Topology(List<NodeInfo> nodes) {
        this.nodes = nodes;
    }

    /** Returns the values of a topology key among the nodes that have all the given labels. */
    public Set<String> domains(String key, List<String> labels) {
        List<String> request = new ArrayList<>(labels);
        request.addFirst(key);
        return domainCache.computeIfAbsent(request, unused -> computeDomains(key, labels));
    }

    private Set<String> computeDomains(String key, List<String> labels) {
        Set<String> found = new HashSet<>();
        for (NodeInfo node : nodes) {
            String value = node.label(key);
            if (value != null && node.labels().keySet().containsAll(labels)) {
                found.add(value);
            }
        }
        return found;
    }
}
