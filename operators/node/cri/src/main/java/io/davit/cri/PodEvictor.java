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
    static final Key KEY = new Key(null, "eviction");

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration LIMITS_INTERVAL = Duration.ofSeconds(30);

    private final NodeContext node;
    private final CriRuntime runtime;
    private final NodePods pods;
    private final PressureMonitor pressureMonitor;
    private final Supplier<ResourceUsage> usage;
    private Instant lastLimitsCheck = Instant.EPOCH;
    private boolean imagesReclaimed;

    PodEvictor(
            NodeContext node,
            CriRuntime runtime,
            NodePods pods,
            PressureMonitor pressureMonitor,
            Supplier<ResourceUsage> usage) {
        this.node = node;
        this.runtime = runtime;
        this.pods = pods;
        this.pressureMonitor = pressureMonitor;
        this.usage = usage;
    }

    Result reconcile() throws IOException {
        Instant now = node.cluster().now();
        boolean evicting = pods.isEvicting(); // before measuring, so that the measurement includes what was freed
        Optional<PressureMonitor.CrossedThreshold> memory = pressureMonitor.memoryPressure(now);
        Optional<PressureMonitor.CrossedThreshold> disk = pressureMonitor.diskPressure(now);
        imagesReclaimed &= disk.isPresent();
        if (evicting) {
            return Result.requeueAfter(INTERVAL);
        }
        if (memory.isPresent()) {
            evict(memory.get(), memory.get().pressure().selectVictim(pods.runningPods(), usage.get()));
        } else if (disk.isPresent()) {
            relieveDiskPressure(disk.get(), now);
        } else if (now.isAfter(lastLimitsCheck.plus(LIMITS_INTERVAL))) {
            enforceLimits(now);
        }
        return Result.requeueAfter(INTERVAL);
    }

    /** Removes images first. By the next round, the runtime has freed them and has measured the latest writes. */
    private void relieveDiskPressure(PressureMonitor.CrossedThreshold crossed, Instant now) throws IOException {
        if (enforceLimits(now)) {
            imagesReclaimed = false;
        } else if (imagesReclaimed) {
            imagesReclaimed = false;
            DiskUsage disk = DiskUsage.onNodeFilesystem(node);
            evict(
                    crossed,
                    crossed.pressure()
                            .selectVictimBy(
                                    pods.runningPods(), pod -> disk.measure(pod).totalBytes()));
        } else {
            imagesReclaimed = true;
            runtime.reclaimImages();
        }
    }

    /** Returns whether a pod is evicted. */
    private boolean enforceLimits(Instant now) {
        lastLimitsCheck = now;
        List<Pod> limited =
                pods.runningPods().stream().filter(EphemeralStorage::hasLimit).toList();
        boolean evicted = false;
        if (!limited.isEmpty()) {
            DiskUsage disk = DiskUsage.onAllFilesystems(node);
            for (Pod pod : limited) {
                Optional<TerminationReason> exceeded = disk.measure(pod).exceededLimit(pod);
                exceeded.ifPresent(reason -> pods.terminate(pod, reason));
                evicted |= exceeded.isPresent();
            }
        }
        return evicted;
    }

    private void evict(PressureMonitor.CrossedThreshold crossed, Optional<Pod> victim) {
        victim.ifPresent(pod ->
                pods.terminate(pod, crossed.pressure().terminationReason(pod, usage.get(), crossed.available())));
    }
}
