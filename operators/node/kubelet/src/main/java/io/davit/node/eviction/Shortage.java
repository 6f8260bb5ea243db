package io.davit.node.eviction;

import io.davit.node.access.Usage;
import io.davit.operator.runtime.match.Requests;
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

/**
 * What a node has nothing left of, so that it ends one pod after the other.
 *
 * @param resource {@code memory}, {@code ephemeral-storage} or {@code pids}
 * @param threshold how much of it should be left; empty if nobody has said it
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/">Node-pressure eviction</a>
 */
public record Shortage(String resource, Optional<String> threshold) {

    private static final String DISK = "ephemeral-storage";

    public static Shortage ofMemory() {
        return new Shortage(Requests.MEMORY, Optional.of("100Mi"));
    }

    /** A tenth of the node's disk should be free. */
    public static Shortage ofDisk(Node node) {
        long all = Requests.amounts(node.getStatus().getCapacity()).getOrDefault(DISK, 0L);
        return new Shortage(DISK, Optional.of(Long.toString(all / 10)));
    }

    public static Shortage ofProcesses() {
        return new Shortage("pids", Optional.empty());
    }

    /** The pod that goes next: one that uses more than it has asked for, then one of low priority, then the one that uses most. */
    public Optional<Pod> victim(Collection<Pod> running, Usage usage) {
        return running.stream()
                .filter(pod -> !Critical.is(pod))
                .min(Comparator.comparing((Pod pod) -> excess(pod, usage) <= 0)
                        .thenComparing(Critical::priority)
                        .thenComparing(pod -> -excess(pod, usage))
                        .thenComparing(pod -> pod.getMetadata().getUid()));
    }

    /** By how much a pod uses more than it has asked for. */
    private long excess(Pod pod, Usage usage) {
        return resource.equals(Requests.MEMORY)
                ? pod.getSpec().getContainers().stream()
                                .mapToLong(container -> usage.of(pod, container).bytes())
                                .sum()
                        - Requests.of(pod.getSpec(), Map.of()).getOrDefault(Requests.MEMORY, 0L)
                : 0;
    }

    /** What is said of the victim. */
    public End end(Pod victim, Usage usage) {
        return end(victim, usage, "0");
    }

    /** The same where some of the resource is still available. */
    public End end(Pod victim, Usage usage, String available) {
        StringBuilder message = new StringBuilder("The node was low on resource: %s. ".formatted(resource));
        threshold.ifPresent(
                amount -> message.append("Threshold quantity: %s, available: %s. ".formatted(amount, available)));
        if (resource.equals(Requests.MEMORY)) {
            for (Container container : victim.getSpec().getContainers()) {
                long used = usage.of(victim, container).bytes();
                Quantity request = request(container);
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
        return End.evicted(message.toString());
    }

    private Quantity request(Container container) {
        Map<String, Quantity> requests = container.getResources() == null
                ? null
                : container.getResources().getRequests();
        return Objects.requireNonNullElse(requests, Map.<String, Quantity>of())
                .getOrDefault(resource, new Quantity("0"));
    }
}
