package io.davit.kubelet.admission;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Kubelet admission: accepts a pod only if its node has capacity, because the user or scheduler that bound it may have
 * had stale information.
 */
public final class PodAdmitter {

    private final Cache<Pod> podCache;
    private final Cache<Node> nodeCache;

    /** The resources of admitted pods, by node and UID. */
    private final Map<String, Map<String, PodResourceInfo>> podResourcesByNode = new HashMap<>();

    private boolean initialized;

    public PodAdmitter(Cache<Pod> podCache, Cache<Node> nodeCache) {
        this.podCache = podCache;
        this.nodeCache = nodeCache;
        podCache.onChange(this::onPodChange);
    }

    /** Admits the pod and reserves its resources, or returns why it is rejected. Idempotent for an admitted pod. */
    public synchronized Optional<Rejection> admit(Pod pod) {
        if (!initialized) {
            podCache.all().stream().filter(PodAdmitter::hasStarted).forEach(this::markAdmitted);
            initialized = true;
        }
        if (hasStarted(pod) || pod.getMetadata().getDeletionTimestamp() != null || isAdmitted(pod)) {
            return Optional.empty();
        }
        PodResourceInfo footprint = PodResourceInfo.of(pod.getSpec());
        Optional<Rejection> rejection = nodeCache
                .get(new Key(null, pod.getSpec().getNodeName()))
                .flatMap(node -> new NodeFitChecker(
                                node,
                                podResourcesOnNode(node.getMetadata().getName()).values())
                        .findRejection(pod.getSpec(), footprint));
        if (rejection.isEmpty() && isActive(pod)) {
            podResourcesOnNode(pod.getSpec().getNodeName())
                    .put(pod.getMetadata().getUid(), footprint);
        }
        return rejection;
    }

    /** Reserves the changed resources of an admitted pod, or returns why its resize must wait. */
    public synchronized Optional<Rejection> admitResize(Pod pod) {
        String uid = pod.getMetadata().getUid();
        String node = pod.getSpec().getNodeName();
        PodResourceInfo footprint = PodResourceInfo.of(pod.getSpec());
        if (footprint.equals(podResourcesOnNode(node).getOrDefault(uid, footprint))) {
            return Optional.empty();
        }
        Map<String, PodResourceInfo> others = new HashMap<>(podResourcesOnNode(node));
        others.remove(uid);
        Optional<Rejection> rejection = nodeCache
                .get(new Key(null, node))
                .flatMap(found -> new NodeFitChecker(found, others.values()).checkResize(footprint));
        if (rejection.isEmpty()) {
            podResourcesOnNode(node).put(uid, footprint);
        }
        return rejection;
    }

    /**
     * Returns the node's shortfall for the pod by resource, or an empty map if the pod is also rejected for another
     * reason.
     */
    public synchronized Map<String, Long> computeShortfall(Pod pod) {
        return nodeCache
                .get(new Key(null, pod.getSpec().getNodeName()))
                .map(node -> new NodeFitChecker(
                                node,
                                podResourcesOnNode(node.getMetadata().getName()).values())
                        .computeShortfall(pod.getSpec(), PodResourceInfo.of(pod.getSpec())))
                .orElse(Map.of());
    }

    /**
     * Returns whether the pod is still active. Resources reserved for a terminated or deleted pod would never be
     * released.
     */
    private boolean isActive(Pod pod) {
        return podCache.get(Key.of(pod))
                .filter(now -> hasSameUid(now, pod) && !isTerminal(now))
                .isPresent();
    }

    private static boolean hasSameUid(Pod one, Pod other) {
        return one.getMetadata().getUid().equals(other.getMetadata().getUid());
    }

    private Map<String, PodResourceInfo> podResourcesOnNode(String node) {
        return podResourcesByNode.computeIfAbsent(node, key -> new HashMap<>());
    }

    private boolean isAdmitted(Pod pod) {
        return podResourcesOnNode(pod.getSpec().getNodeName())
                .containsKey(pod.getMetadata().getUid());
    }

    private void markAdmitted(Pod pod) {
        if (!isTerminal(pod) && pod.getSpec().getNodeName() != null) {
            podResourcesOnNode(pod.getSpec().getNodeName())
                    .put(
                            pod.getMetadata().getUid(),
                            PodResourceInfo.of(AllocatedResources.applyTo(pod).getSpec()));
        }
    }

    /** Returns whether the node has reported a status for the pod. */
    private static boolean hasStarted(Pod pod) {
        return pod.getStatus() != null && pod.getStatus().getStartTime() != null;
    }

    private static boolean isTerminal(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    private synchronized void onPodChange(ObjectChange<Pod> change) {
        Pod pod = change.object();
        if (change.after() == null || isTerminal(pod)) {
            release(pod);
        }
        if (change.before() != null && !hasSameUid(change.before(), pod)) {
            release(change.before()); // its termination was missed
        }
    }

    private void release(Pod pod) {
        if (podResourcesByNode.containsKey(pod.getSpec().getNodeName())) {
            podResourcesOnNode(pod.getSpec().getNodeName())
                    .remove(pod.getMetadata().getUid());
        }
    }
}
