package io.davit.scheduler.cluster;

import io.davit.scheduler.predicates.PodRequests;
import java.util.HashMap;
import java.util.Map;

/**
 * A quantity per resource. The three common resources are fields, because a decision reads them from hundreds of nodes.
 */
final class ResourceAmounts {

    static final String PODS_RESOURCE = "pods";

    private long milliCpu;
    private long memoryBytes;
    private long podCount;
    private final Map<String, Long> scalarResources = new HashMap<>();

    long get(String resource) {
        return switch (resource) {
            case PodRequests.CPU_RESOURCE -> milliCpu;
            case PodRequests.MEMORY_RESOURCE -> memoryBytes;
            case PODS_RESOURCE -> podCount;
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
        copy.milliCpu = milliCpu;
        copy.memoryBytes = memoryBytes;
        copy.podCount = podCount;
        return copy;
    }

    private void adjust(String resource, long delta) {
        switch (resource) {
            case PodRequests.CPU_RESOURCE -> milliCpu += delta;
            case PodRequests.MEMORY_RESOURCE -> memoryBytes += delta;
            case PODS_RESOURCE -> podCount += delta;
            default -> scalarResources.merge(resource, delta, Long::sum);
        }
    }
}
