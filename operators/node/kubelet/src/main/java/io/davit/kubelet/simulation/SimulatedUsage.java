package io.davit.kubelet.simulation;

import io.davit.kubelet.access.ResourceUsage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The resource usage of simulated containers: the values of their pods' {@code simulated.davit.io/cpu} and {@code
 * memory} annotations, plus their share of {@code shared-cpu}, which is divided among a workload's running pods.
 * Containers without annotations use half of their requests.
 */
final class SimulatedUsage implements ResourceUsage {

    private static final BigDecimal NANO = BigDecimal.valueOf(1_000_000_000);
    private static final long IDLE_CPU = 1_000_000;
    private static final long IDLE_MEMORY = 1 << 20;

    private final Map<String, WorkloadGroup> groups = new HashMap<>();

    /** The running pods of a workload. */
    private static final class WorkloadGroup {
        private long sharedCpu;
        private int podCount;
    }

    /**
     * @param pods all pods of the cluster
     */
    SimulatedUsage(Collection<Pod> pods) {
        for (Pod pod : pods) {
            String workload = workload(pod);
            if (workload != null
                    && pod.getStatus() != null
                    && "Running".equals(pod.getStatus().getPhase())) {
                WorkloadGroup group = groups.computeIfAbsent(workload, any -> new WorkloadGroup());
                group.podCount++;
                for (Container container : pod.getSpec().getContainers()) {
                    // Pods that were added later may lack the annotation.
                    group.sharedCpu = Math.max(
                            group.sharedCpu,
                            fromAnnotation(pod, container, "shared-cpu", NANO).orElse(0L));
                }
            }
        }
    }

    private static @Nullable String workload(Pod pod) {
        ObjectMeta meta = pod.getMetadata();
        return meta.getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(OwnerReference::getUid)
                .findFirst()
                .orElse(null);
    }

    @Override
    public Usage containerUsage(Pod pod, Container container) {
        WorkloadGroup group = groups.get(Objects.requireNonNullElse(workload(pod), ""));
        long cpu = group != null
                        && group.sharedCpu > 0
                        && !pod.getSpec().getInitContainers().contains(container)
                ? group.sharedCpu
                        / group.podCount
                        / pod.getSpec().getContainers().size()
                : fromAnnotation(pod, container, "cpu", NANO)
                        .orElseGet(() -> halfOfRequest(container, "cpu", NANO, IDLE_CPU));
        long memory = fromAnnotation(pod, container, "memory", BigDecimal.ONE)
                .orElseGet(() -> halfOfRequest(container, "memory", BigDecimal.ONE, IDLE_MEMORY));
        return new Usage(cpu, memory);
    }

    /** Parses an annotation; empty if it is invalid, so that one typo does not hide the usage of other pods. */
    private static Optional<Long> fromAnnotation(Pod pod, Container container, String name, BigDecimal unit) {
        return ContainerBehavior.annotation(pod, container, name).flatMap(text -> {
            try {
                return Optional.of(amount(new Quantity(text.strip()), unit));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        });
    }

    private static long halfOfRequest(Container container, String resource, BigDecimal unit, long fallback) {
        Map<String, Quantity> requests = container.getResources() == null
                ? null
                : container.getResources().getRequests();
        Quantity request = requests == null ? null : requests.get(resource);
        return request == null ? fallback : amount(request, unit) / 2;
    }

    private static long amount(Quantity quantity, BigDecimal unit) {
        return quantity.getNumericalAmount().multiply(unit).longValue();
    }
}
