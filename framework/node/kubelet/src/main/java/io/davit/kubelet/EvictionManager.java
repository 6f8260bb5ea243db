package io.davit.kubelet;

import io.davit.kubelet.access.ResourceUsage;
import io.davit.kubelet.eviction.CriticalPodPreemption;
import io.davit.kubelet.eviction.CriticalPods;
import io.davit.kubelet.eviction.ResourcePressure;
import io.davit.kubelet.eviction.TerminationReason;
import io.davit.operator.cache.Cache;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Evicts pods under node pressure, and preempts pods for critical ones. */
final class EvictionManager {

    /** The delay before each eviction. It gives the node time to reclaim resources. */
    private static final Duration EVICTION_DELAY = Duration.ofSeconds(10);

    /** By node, when the pressure began or the last pod was evicted. */
    private final Map<String, Instant> lastEvictionTimeByNode = new ConcurrentHashMap<>();

    private final Cache<Pod> podCache;
    private final PodSynchronizer podSynchronizer;
    private final PodIpAllocator ipAllocator;
    private final Supplier<ResourceUsage> usageSupplier;

    EvictionManager(
            Cache<Pod> podCache,
            PodSynchronizer podSynchronizer,
            PodIpAllocator ipAllocator,
            Supplier<ResourceUsage> usageSupplier) {
        this.podCache = podCache;
        this.podSynchronizer = podSynchronizer;
        this.ipAllocator = ipAllocator;
        this.usageSupplier = usageSupplier;
    }

    /** Evicts the next pod of a node under pressure. */
    void relievePressure(Node node, Instant now) {
        String name = node.getMetadata().getName();
        Optional<ResourcePressure> pressure = NodeFault.of(node).resourcePressure(node);
        if (pressure.isEmpty()) {
            lastEvictionTimeByNode.remove(name);
        } else if (!now.isBefore(
                lastEvictionTimeByNode.computeIfAbsent(name, key -> now).plus(EVICTION_DELAY))) {
            lastEvictionTimeByNode.put(name, now);
            ResourceUsage used = usageSupplier.get();
            pressure.get()
                    .selectVictim(evictablePods(name), used)
                    .ifPresent(victim -> terminate(victim, pressure.get().terminationReason(victim, used)));
        }
    }

    /**
     * Preempts pods for a pod that its node did not admit.
     *
     * @param shortfall the shortfall by resource
     * @return whether enough resources will be freed
     */
    boolean preemptFor(Pod rejected, Map<String, Long> shortfall) {
        if (!CriticalPods.isCritical(rejected) || shortfall.isEmpty()) {
            return false;
        }
        List<Pod> victims = CriticalPodPreemption.selectVictims(
                rejected, shortfall, evictablePods(rejected.getSpec().getNodeName()));
        victims.forEach(victim -> terminate(victim, CriticalPodPreemption.terminationReason()));
        return !victims.isEmpty();
    }

    private void terminate(Pod pod, TerminationReason reason) {
        podSynchronizer.terminate(pod, ipAllocator.allocate(pod), reason);
    }

    /** Returns the node's active pods that can be evicted. */
    private List<Pod> evictablePods(String node) {
        return podCache.all().stream()
                .filter(pod -> node.equals(pod.getSpec().getNodeName())
                        && pod.getMetadata().getDeletionTimestamp() == null
                        && pod.getStatus() != null
                        && pod.getStatus().getStartTime() != null
                        && !PodLifecycle.isTerminal(pod.getStatus().getPhase()))
                .toList();
    }
}
