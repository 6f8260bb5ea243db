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

    private static final BigDecimal NANOCORES_PER_CORE = BigDecimal.valueOf(1_000_000_000);
    private static final long IDLE_CPU_NANOCORES = 1_000_000;
    private static final long IDLE_MEMORY_BYTES = 1 << 20;

    private final Map<String, WorkloadUsage> usageByControllerUid = new HashMap<>();

    /** The running pods of a workload. */
    private static final class WorkloadUsage {
        private long sharedCpuNanoCores;
        private int podCount;
    }

    /**
     * @param pods all pods of the cluster
     */
    SimulatedUsage(Collection<Pod> pods) {
        for (Pod pod : pods) {
            String workload = controllerUid(pod);
            if (workload != null
                    && pod.getStatus() != null
                    && "Running".equals(pod.getStatus().getPhase())) {
                WorkloadUsage group = usageByControllerUid.computeIfAbsent(workload, any -> new WorkloadUsage());
                group.podCount++;
                for (Container container : pod.getSpec().getContainers()) {
                    // Pods that were added later may lack the annotation.
                    group.sharedCpuNanoCores = Math.max(
                            group.sharedCpuNanoCores,
                            parseQuantityAnnotation(pod, container, "shared-cpu", NANOCORES_PER_CORE)
                                    .orElse(0L));
                }
            }
        }
    }

    private static @Nullable String controllerUid(Pod pod) {
        ObjectMeta meta = pod.getMetadata();
        return meta.getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(OwnerReference::getUid)
                .findFirst()
                .orElse(null);
    }

    @Override
    public Usage containerUsage(Pod pod, Container container) {
        WorkloadUsage group = usageByControllerUid.get(Objects.requireNonNullElse(controllerUid(pod), ""));
        long cpu = group != null
                        && group.sharedCpuNanoCores > 0
                        && !pod.getSpec().getInitContainers().contains(container)
                ? group.sharedCpuNanoCores
                        / group.podCount
                        / pod.getSpec().getContainers().size()
                : parseQuantityAnnotation(pod, container, "cpu", NANOCORES_PER_CORE)
                        .orElseGet(() -> halfOfRequest(container, "cpu", NANOCORES_PER_CORE, IDLE_CPU_NANOCORES));
        long memory = parseQuantityAnnotation(pod, container, "memory", BigDecimal.ONE)
                .orElseGet(() -> halfOfRequest(container, "memory", BigDecimal.ONE, IDLE_MEMORY_BYTES));
        return new Usage(cpu, memory);
    }

    /** Parses an annotation; empty if it is invalid, so that one typo does not hide the usage of other pods. */
    private static Optional<Long> parseQuantityAnnotation(Pod pod, Container container, String name, BigDecimal unit) {
        return ContainerBehavior.findAnnotation(pod, container, name).flatMap(text -> {
            try {
                return Optional.of(toScaledLong(new Quantity(text.strip()), unit));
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
        return request == null ? fallback : toScaledLong(request, unit) / 2;
    }

    private static long toScaledLong(Quantity quantity, BigDecimal unit) {
        return quantity.getNumericalAmount().multiply(unit).longValue();
    }
}
