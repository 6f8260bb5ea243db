package io.davit.scheduler;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.controller.Cluster;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.ObjectLister;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.cluster.SchedulerCache;
import io.davit.scheduler.decision.Decision;
import io.davit.scheduler.decision.SchedulerRandom;
import io.davit.scheduler.plugin.devices.ClaimAssumeCache;
import io.davit.scheduler.plugin.devices.DevicePlanner;
import io.davit.scheduler.plugin.devices.DynamicResourcesFilter;
import io.davit.scheduler.plugin.devices.PodResourceClaims;
import io.davit.scheduler.plugin.volumes.VolumeBindingFilter;
import io.davit.scheduler.plugin.volumes.VolumePlan;
import io.davit.scheduler.predicates.PvcReference;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;

/** Runs the scheduling cycle for one pod at a time, against an up-to-date cache of the cluster. */
final class SchedulingLoop {

    private final Cache<Pod> podCache;
    private final Cache<Node> nodeCache;
    private final ClaimAssumeCache assumedClaims;
    private final Listers listers;
    private final SchedulingQueue queue;
    private final SchedulerRandom schedulerRandom;
    private final SchedulerCache schedulerCache = new SchedulerCache();
    private boolean initialized;

    /** Held during a scheduling decision. Watch events that arrive meanwhile are queued. */
    private final ReentrantLock cycleLock = new ReentrantLock();

    private final Queue<Runnable> pendingCacheUpdates = new ConcurrentLinkedQueue<>();

    /**
     * @param resourceClaimCache the ResourceClaim cache, which may lag behind scheduling decisions
     */
    SchedulingLoop(
            Cluster cluster,
            Cache<Pod> podCache,
            Cache<ResourceClaim> resourceClaimCache,
            SchedulingQueue queue,
            SchedulerRandom schedulerRandom) {
        this.podCache = podCache;
        this.assumedClaims = new ClaimAssumeCache(ObjectLister.of(resourceClaimCache));
        this.nodeCache = cluster.cache(Node.class);
        this.listers = Listers.of(cluster).withResourceClaims(assumedClaims);
        this.queue = queue;
        this.schedulerRandom = schedulerRandom;
        podCache.onChange(this::onPodChange);
        nodeCache.onChange(this::onNodeChange);
        cluster.cache(PersistentVolume.class).onChange(change -> queue.onCapacityChange());
        cluster.cache(PersistentVolumeClaim.class).onChange(change -> queue.onPvcChange(change.object()));
        cluster.cache(ResourceSlice.class).onChange(change -> queue.onDeviceChange());
        cluster.cache(DeviceClass.class).onChange(change -> queue.onDeviceChange());
        resourceClaimCache.onChange(change -> queue.onResourceClaimChange(change.object()));
    }

    /** Selects a node for the pod and assumes the pod on it, which reserves its resources. */
    Decision schedulePod(Pod pod, Profile profile) {
        cycleLock.lock();
        try {
            applyPendingCacheUpdates();
            PodInfo podInfo = PodInfo.of(pod);
            schedulerCache.unassign(podInfo.uid()); // its resources stay reserved while its volumes are provisioned
            assumedClaims.forget(podInfo.uid());
            ClusterSnapshot cluster = schedulerCache.snapshot(listers);
            Decision decision = Decision.schedule(podInfo, cluster, profile, schedulerRandom);
            switch (decision) {
                case Decision.NodeSelected(String node) -> {
                    if (PodResourceClaims.hasClaims(pod)) {
                        findNode(node)
                                .ifPresent(selected -> assumedClaims.assume(
                                        podInfo.uid(), DevicePlanner.allocateAndReserve(podInfo, selected, cluster)));
                    }
                    schedulerCache.assign(podInfo, node);
                }
                case Decision.Preempting preempting -> schedulerCache.nominate(podInfo, preempting.node());
                case Decision.Unschedulable ignored -> schedulerCache.removePod(podInfo.uid());
                case Decision.Failed ignored -> schedulerCache.removePod(podInfo.uid());
                case Decision.AwaitingVictims ignored -> {
                    // Its resources stay reserved on that node.
                }
            }
            return decision;
        } finally {
            cycleLock.unlock();
        }
    }

    /** Returns the volume bindings and provisioning that the pod needs on the node. */
    VolumePlan planVolumeBindings(Pod pod, String node) {
        cycleLock.lock();
        try {
            ClusterSnapshot cluster = schedulerCache.snapshot(listers);
            List<PersistentVolumeClaim> claims = VolumeBindingFilter.delayedBindingPvcs(PodInfo.of(pod), cluster);
            return claims.isEmpty()
                    ? VolumePlan.EMPTY
                    : findNode(node)
                            .map(each -> VolumePlan.forNode(
                                    each, claims, VolumePlan.candidateVolumes(claims, cluster), cluster))
                            .orElse(VolumePlan.EMPTY);
        } finally {
            cycleLock.unlock();
        }
    }

    /** Returns whether a node would not mount one of the pod's PVCs yet. The phase is the last step of a binding. */
    boolean hasPendingPvc(Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        return PvcReference.of(pod).stream()
                .flatMap(reference -> listers.pvcs().get(new Key(namespace, reference.name())).stream())
                .anyMatch(pvc -> pvc.getStatus() != null
                        && "Pending".equals(pvc.getStatus().getPhase()));
    }

    private Optional<NodeInfo> findNode(String name) {
        return schedulerCache.nodes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    /** Returns why the pod is waiting for its claims, or an empty string if it can be scheduled. */
    String pendingClaimsReason(Pod pod) {
        return PodResourceClaims.of(pod, assumedClaims).pendingReason();
    }

    /** Returns the pod's ResourceClaims as stored in the API server. */
    List<ResourceClaim> resourceClaims(Pod pod) {
        return PodResourceClaims.of(pod, assumedClaims).all();
    }

    /** Returns the ResourceClaims that must be updated before the pod is bound to its selected node. */
    List<ResourceClaim> assumedClaimsOf(Pod pod) {
        return assumedClaims.assumedClaimsOf(pod.getMetadata().getUid());
    }

    /** Records that the pod's assumed ResourceClaims have been written. */
    void finishClaimBinding(Pod pod) {
        assumedClaims.forget(pod.getMetadata().getUid());
    }

    /** Returns an allocated but unused ResourceClaim that keeps the pod off nodes where it would fit. */
    Optional<ResourceClaim> findClaimToDeallocate(Pod pod) {
        if (!PodResourceClaims.hasClaims(pod)) {
            return Optional.empty();
        }
        cycleLock.lock();
        try {
            return DynamicResourcesFilter.findClaimToDeallocate(PodInfo.of(pod), schedulerCache.snapshot(listers));
        } finally {
            cycleLock.unlock();
        }
    }

    /** Returns the lower-priority pods that are nominated to the node and lose their nomination to this pod. */
    List<PodInfo> findLowerPriorityNominatedPods(Pod preemptor, String node) {
        int priority = PodInfo.of(preemptor).priority();
        cycleLock.lock();
        try {
            return findNode(node).stream()
                    .flatMap(each -> each.nominatedPods().stream())
                    .filter(other -> other.priority() < priority)
                    .toList();
        } finally {
            cycleLock.unlock();
        }
    }

    /** Forgets an assumed pod that was not bound. */
    void forgetPod(Pod pod) {
        assumedClaims.forget(pod.getMetadata().getUid());
        enqueueCacheUpdate(() -> schedulerCache.removePod(pod.getMetadata().getUid()));
    }

    private void enqueueCacheUpdate(Runnable change) {
        pendingCacheUpdates.add(change);
        if (cycleLock.tryLock()) {
            try {
                if (initialized) {
                    applyPendingCacheUpdates();
                } else {
                    pendingCacheUpdates.clear(); // the first decision reads everything
                }
            } finally {
                cycleLock.unlock();
            }
        }
    }

    private void applyPendingCacheUpdates() {
        if (!initialized) {
            nodeCache.all().forEach(schedulerCache::put);
            podCache.all().forEach(schedulerCache::put);
            initialized = true;
        }
        for (Runnable change = pendingCacheUpdates.poll(); change != null; change = pendingCacheUpdates.poll()) {
            change.run();
        }
    }

    private void onPodChange(ObjectChange<Pod> change) {
        Pod after = change.after();
        Pod before = change.before();
        if (after == null) {
            assumedClaims.forget(change.object().getMetadata().getUid());
        }
        boolean isAssigned = after != null && SchedulerCache.consumesResources(after);
        boolean wasAssigned = before != null && SchedulerCache.consumesResources(before);
        enqueueCacheUpdate(() -> {
            if (after == null) {
                schedulerCache.removePod(change.object().getMetadata().getUid());
            } else {
                schedulerCache.put(after);
            }
        });
        if (wasAssigned && !isAssigned) {
            queue.onCapacityChange();
        } else if (isAssigned && !wasAssigned) {
            queue.onPodAssigned();
        }
    }

    private void onNodeChange(ObjectChange<Node> change) {
        Node after = change.after();
        enqueueCacheUpdate(() -> {
            if (after == null) {
                schedulerCache.removeNode(change.object().getMetadata().getName());
            } else {
                schedulerCache.put(after);
            }
        });
        if (after != null && (change.before() == null || schedulingPropertiesChanged(change.before(), after))) {
            queue.onCapacityChange();
        }
    }

    /** Returns whether the node changed in more than its heartbeat. */
    private static boolean schedulingPropertiesChanged(Node before, Node after) {
        return !Objects.equals(before.getSpec(), after.getSpec())
                || !Objects.equals(
                        before.getMetadata().getLabels(), after.getMetadata().getLabels())
                || !Objects.equals(
                        before.getStatus().getAllocatable(), after.getStatus().getAllocatable())
                || !Objects.equals(
                        before.getStatus().getDeclaredFeatures(),
                        after.getStatus().getDeclaredFeatures());
    }
}
