package io.davit.cri;

import io.davit.cri.linux.HostInfo;
import io.davit.cri.settings.EvictionThresholds;
import io.davit.cri.settings.NodeSettings;
import io.davit.kubelet.eviction.EphemeralStorage;
import io.davit.kubelet.eviction.ResourcePressure;
import io.davit.model.quantity.Quantity;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures memory and disk against the eviction thresholds.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/">Node-pressure eviction</a>
 */
final class PressureMonitor {

    /** How long a pressure condition stays set after the pressure ends, to prevent flapping. */
    private static final Duration TRANSITION_PERIOD = Duration.ofMinutes(5);

    /** An eviction threshold that has been crossed. */
    record CrossedThreshold(ResourcePressure pressure, String available) {}

    private final NodeSettings settings;
    private final Map<String, Instant> lastPressureTimeBySignal = new ConcurrentHashMap<>();

    PressureMonitor(NodeSettings settings) {
        this.settings = settings;
    }

    Optional<CrossedThreshold> checkMemoryPressure(Instant now) {
        return checkThreshold(
                EvictionThresholds.MEMORY_AVAILABLE_SIGNAL,
                "memory",
                HostInfo.availableMemoryBytes(),
                HostInfo.totalMemoryBytes(),
                now);
    }

    Optional<CrossedThreshold> checkDiskPressure(Instant now) {
        File disk = settings.directory().toFile();
        return checkThreshold(
                EvictionThresholds.NODEFS_AVAILABLE_SIGNAL,
                EphemeralStorage.RESOURCE_NAME,
                disk.getUsableSpace(),
                disk.getTotalSpace(),
                now);
    }

    boolean isUnderPressure(String signal, Instant now) {
        return now.isBefore(
                lastPressureTimeBySignal.getOrDefault(signal, Instant.EPOCH).plus(TRANSITION_PERIOD));
    }

    private Optional<CrossedThreshold> checkThreshold(
            String signal, String resource, long available, long capacity, Instant now) {
        long min = settings.evictionThresholds().thresholdBytes(signal, capacity);
        if (available >= min) {
            return Optional.empty();
        }
        lastPressureTimeBySignal.put(signal, now);
        return Optional.of(new CrossedThreshold(
                new ResourcePressure(resource, Optional.of(Quantity.ofBytes(min).toString())),
                available / 1024 + "Ki"));
    }
}
