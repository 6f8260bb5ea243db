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
    private final Map<String, Instant> lastEvictions = new ConcurrentHashMap<>();

    private final Cache<Pod> pods;
    private final PodSynchronizer podSynchronizer;
    private final PodIpAllocator ipAllocator;
    private final Supplier<ResourceUsage> usage;

    EvictionManager(
            Cache<Pod> pods,
            PodSynchronizer podSynchronizer,
            PodIpAllocator ipAllocator,
            Supplier<ResourceUsage> usage) {
        this.pods = pods;
        this.podSynchronizer = podSynchronizer;
        this.ipAllocator = ipAllocator;
        this.usage = usage;
    }

    /** Evicts the next pod of a node under pressure. */
    void relievePressure(Node node, Instant now) {
        String name = node.getMetadata().getName();
        Optional<ResourcePressure> shortage = NodeFault.of(node).resourcePressure(node);
        if (shortage.isEmpty()) {
            lastEvictions.remove(name);
        } else if (!now.isBefore(lastEvictions.computeIfAbsent(name, any -> now).plus(EVICTION_DELAY))) {
            lastEvictions.put(name, now);
            ResourceUsage used = usage.get();
            shortage.get()
                    .selectVictim(evictablePods(name), used)
                    .ifPresent(victim -> terminate(victim, shortage.get().terminationReason(victim, used)));
        }
    }

    /**
     * Preempts pods for a pod that its node did not admit.
     *
     * @param missing the shortfall by resource
     * @return whether enough resources will be freed
     */
    boolean preemptFor(Pod rejected, Map<String, Long> missing) {
        if (!CriticalPods.isCritical(rejected) || missing.isEmpty()) {
            return false;
        }
        List<Pod> victims = CriticalPodPreemption.selectVictims(
                rejected, missing, evictablePods(rejected.getSpec().getNodeName()));
        victims.forEach(victim -> terminate(victim, CriticalPodPreemption.terminationReason()));
        return !victims.isEmpty();
    }

    private void terminate(Pod pod, TerminationReason reason) {
        podSynchronizer.terminate(pod, ipAllocator.allocate(pod), reason);
    }

    /** Returns the node's active pods that can be evicted. */
    private List<Pod> evictablePods(String node) {
        return pods.all().stream()
                .filter(pod -> node.equals(pod.getSpec().getNodeName())
                        && pod.getMetadata().getDeletionTimestamp() == null
                        && pod.getStatus() != null
                        && pod.getStatus().getStartTime() != null
                        && !PodLifecycle.isTerminal(pod.getStatus().getPhase()))
                .toList();
    }
}
