package io.davit.kubelet.eviction;

import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.access.ResourceUsage;
import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * A starved resource that makes a node evict pods one at a time.
 *
 * @param resource {@code memory}, {@code ephemeral-storage} or {@code pids}
 * @param threshold the eviction threshold; empty if unspecified
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/">Node-pressure
 *     eviction</a>
 */
public record ResourcePressure(String resource, Optional<String> threshold) {

    private static final String DISK_RESOURCE = EphemeralStorage.RESOURCE_NAME;

    public static ResourcePressure ofMemory() {
        return new ResourcePressure(PodRequests.MEMORY_RESOURCE, Optional.of("100Mi"));
    }

    /** Returns disk pressure with a threshold of 10% of the node's disk. */
    public static ResourcePressure ofDisk(Node node) {
        long all = PodRequests.toAmounts(node.getStatus().getCapacity()).getOrDefault(DISK_RESOURCE, 0L);
        return new ResourcePressure(DISK_RESOURCE, Optional.of(Long.toString(all / 10)));
    }

    public static ResourcePressure ofPids() {
        return new ResourcePressure("pids", Optional.empty());
    }

    /**
     * Returns the next pod to evict, ranked by whether its usage exceeds its requests, then by lowest priority, then by
     * highest usage.
     */
    public Optional<Pod> selectVictim(Collection<Pod> running, ResourceUsage usage) {
        return selectVictimBy(
                running,
                pod -> resource.equals(PodRequests.MEMORY_RESOURCE)
                        ? PodContainers.longRunningContainers(pod)
                                .mapToLong(container ->
                                        usage.containerUsage(pod, container).memoryBytes())
                                .sum()
                        : 0);
    }

    /** Returns the next pod to evict, given how much of this resource each pod uses. */
    public Optional<Pod> selectVictimBy(Collection<Pod> running, ToLongFunction<Pod> used) {
        record Candidate(Pod pod, long excess) {}
        return running.stream()
                .filter(pod -> !CriticalPods.isCritical(pod))
                .map(pod -> new Candidate(
                        pod,
                        used.applyAsLong(pod)
                                - PodRequests.compute(pod.getSpec(), Map.of()).getOrDefault(resource, 0L)))
                .min(Comparator.comparing((Candidate each) -> each.excess() <= 0)
                        .thenComparing(each -> CriticalPods.priority(each.pod()))
                        .thenComparing(each -> -each.excess())
                        .thenComparing(each -> each.pod().getMetadata().getUid()))
                .map(Candidate::pod);
    }

    /** Returns the eviction reason and messages for the victim. */
    public TerminationReason terminationReason(Pod victim, ResourceUsage usage) {
        return terminationReason(victim, usage, "0");
    }

    /** Returns the eviction reason and messages, including the amount still available. */
    public TerminationReason terminationReason(Pod victim, ResourceUsage usage, String available) {
        StringBuilder message = new StringBuilder("The node was low on resource: %s. ".formatted(resource));
        threshold.ifPresent(
                amount -> message.append("Threshold quantity: %s, available: %s. ".formatted(amount, available)));
        if (resource.equals(PodRequests.MEMORY_RESOURCE)) {
            for (Container container : victim.getSpec().getContainers()) {
                long used = usage.containerUsage(victim, container).memoryBytes();
                Quantity request = containerRequest(container);
                if (request.getNumericalAmount().compareTo(BigDecimal.valueOf(used)) < 0) {
                    message.append("Container %s was using %s, request is %s, has larger consumption of %s. "
                            .formatted(
                                    container.getName(),
                                    io.davit.model.quantity.Quantity.ofBytes(used),
                                    request,
                                    resource));
                }
            }
        }
        return TerminationReason.evicted(message.toString());
    }

    private Quantity containerRequest(Container container) {
        Map<String, Quantity> requests = container.getResources() == null
                ? null
                : container.getResources().getRequests();
        return Objects.requireNonNullElse(requests, Map.<String, Quantity>of())
                .getOrDefault(resource, new Quantity("0"));
    }
}
