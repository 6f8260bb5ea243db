package io.davit.kubelet.access;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** A snapshot of the containers' resource usage. */
@FunctionalInterface
public interface ResourceUsage {

    /** Returns the usage of a running container. */
    Usage containerUsage(Pod pod, Container container);

    /** Returns the usage of the entire machine, or empty if only pods use resources. */
    default Optional<Usage> nodeUsage() {
        return Optional.empty();
    }

    /**
     * CPU usage in nanocores and memory usage in bytes.
     *
     * @param cpuNanos the cumulative CPU time; 0 if it is not measured
     */
    record Usage(long nanoCores, long memoryBytes, long cpuNanos) {

        public Usage(long nanoCores, long bytes) {
            this(nanoCores, bytes, 0);
        }

        public Usage plus(Usage other) {
            return new Usage(nanoCores + other.nanoCores, memoryBytes + other.memoryBytes, cpuNanos + other.cpuNanos);
        }
    }
}
