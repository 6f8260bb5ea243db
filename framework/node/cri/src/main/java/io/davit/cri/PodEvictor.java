package io.davit.cri;

import io.davit.cri.pods.CriRuntime;
import io.davit.cri.pods.DiskUsage;
import io.davit.cri.pods.NodeContext;
import io.davit.kubelet.access.ResourceUsage;
import io.davit.kubelet.eviction.EphemeralStorage;
import io.davit.kubelet.eviction.TerminationReason;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Controller.Result;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Evicts pods that exceed their ephemeral storage limits, and one pod at a time under node pressure. */
final class PodEvictor {

    /** Has its own key, so that measuring large volumes does not delay heartbeats. */
    static final Key QUEUE_KEY = new Key(null, "eviction");

    private static final Duration MONITORING_INTERVAL = Duration.ofSeconds(10);
    private static final Duration STORAGE_LIMIT_CHECK_INTERVAL = Duration.ofSeconds(30);

    private final NodeContext nodeContext;
    private final CriRuntime runtime;
    private final NodePodManager nodePods;
    private final PressureMonitor pressureMonitor;
    private final Supplier<ResourceUsage> usageSupplier;
    private Instant lastLimitCheckTime = Instant.EPOCH;
    private boolean imagesReclaimed;

    PodEvictor(
            NodeContext nodeContext,
            CriRuntime runtime,
            NodePodManager nodePods,
            PressureMonitor pressureMonitor,
            Supplier<ResourceUsage> usageSupplier) {
        this.nodeContext = nodeContext;
        this.runtime = runtime;
        this.nodePods = nodePods;
        this.pressureMonitor = pressureMonitor;
        this.usageSupplier = usageSupplier;
    }

    Result reconcile() throws IOException {
        Instant now = nodeContext.cluster().now();
        boolean evicting = nodePods.isEvicting(); // before measuring, so that the measurement includes what was freed
        Optional<PressureMonitor.CrossedThreshold> memory = pressureMonitor.checkMemoryPressure(now);
        Optional<PressureMonitor.CrossedThreshold> disk = pressureMonitor.checkDiskPressure(now);
        imagesReclaimed &= disk.isPresent();
        if (evicting) {
            return Result.requeueAfter(MONITORING_INTERVAL);
        }
        if (memory.isPresent()) {
            evict(memory.get(), memory.get().pressure().selectVictim(nodePods.runningPods(), usageSupplier.get()));
        } else if (disk.isPresent()) {
            relieveDiskPressure(disk.get(), now);
        } else if (now.isAfter(lastLimitCheckTime.plus(STORAGE_LIMIT_CHECK_INTERVAL))) {
            enforceEphemeralStorageLimits(now);
        }
        return Result.requeueAfter(MONITORING_INTERVAL);
    }

    /** Removes images first. By the next round, the runtime has freed them and has measured the latest writes. */
    private void relieveDiskPressure(PressureMonitor.CrossedThreshold crossed, Instant now) throws IOException {
        if (enforceEphemeralStorageLimits(now)) {
            imagesReclaimed = false;
        } else if (imagesReclaimed) {
            imagesReclaimed = false;
            DiskUsage disk = DiskUsage.forNodeFilesystem(nodeContext);
            evict(
                    crossed,
                    crossed.pressure()
                            .selectVictimBy(
                                    nodePods.runningPods(),
                                    pod -> disk.measure(pod).totalBytes()));
        } else {
            imagesReclaimed = true;
            runtime.reclaimImages();
        }
    }

    /** Returns whether a pod is evicted. */
    private boolean enforceEphemeralStorageLimits(Instant now) {
        lastLimitCheckTime = now;
        List<Pod> limited = nodePods.runningPods().stream()
                .filter(EphemeralStorage::hasLimit)
                .toList();
        boolean evicted = false;
        if (!limited.isEmpty()) {
            DiskUsage disk = DiskUsage.forAllFilesystems(nodeContext);
            for (Pod pod : limited) {
                Optional<TerminationReason> exceeded = disk.measure(pod).findExceededLimit(pod);
                exceeded.ifPresent(reason -> nodePods.terminate(pod, reason));
                evicted |= exceeded.isPresent();
            }
        }
        return evicted;
    }

    private void evict(PressureMonitor.CrossedThreshold crossed, Optional<Pod> victim) {
        victim.ifPresent(pod -> nodePods.terminate(
                pod, crossed.pressure().terminationReason(pod, usageSupplier.get(), crossed.available())));
    }
}
