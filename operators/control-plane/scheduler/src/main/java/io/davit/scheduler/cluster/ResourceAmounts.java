package io.davit.scheduler.cluster;

import io.davit.scheduler.predicates.PodRequests;
import java.util.HashMap;
import java.util.Map;

/**
 * A quantity per resource. The three common resources are fields, because a decision reads them from hundreds of nodes.
 */
final class ResourceAmounts {

    static final String PODS = "pods";

    private long cpu;
    private long memory;
    private long pods;
    private final Map<String, Long> scalarResources = new HashMap<>();

    long get(String resource) {
        return switch (resource) {
            case PodRequests.CPU -> cpu;
            case PodRequests.MEMORY -> memory;
            case PODS -> pods;
            default -> scalarResources.getOrDefault(resource, 0L);
        };
    }

    ResourceAmounts add(Map<String, Long> amounts) {
        amounts.forEach(this::adjust);
        return this;
    }

    void subtract(Map<String, Long> amounts) {
        amounts.forEach((resource, amount) -> adjust(resource, -amount));
    }

    ResourceAmounts copy() {
        ResourceAmounts copy = new ResourceAmounts().add(scalarResources);
        copy.cpu = cpu;
        copy.memory = memory;
        copy.pods = pods;
        return copy;
    }

    private void adjust(String resource, long by) {
        switch (resource) {
            case PodRequests.CPU -> cpu += by;
            case PodRequests.MEMORY -> memory += by;
            case PODS -> pods += by;
            default -> scalarResources.merge(resource, by, Long::sum);
        }
    }
}
