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

    private final Cache<Pod> pods;
    private final Cache<Node> nodes;

    /** The resources of admitted pods, by node and UID. */
    private final Map<String, Map<String, PodFootprint>> admittedPods = new HashMap<>();

    private boolean initialized;

    public PodAdmitter(Cache<Pod> pods, Cache<Node> nodes) {
        this.pods = pods;
        this.nodes = nodes;
        pods.onChange(this::onChange);
    }

    /** Admits the pod and reserves its resources, or returns why it is rejected. Idempotent for an admitted pod. */
    public synchronized Optional<Rejection> admit(Pod pod) {
        if (!initialized) {
            pods.all().stream().filter(PodAdmitter::hasStarted).forEach(this::markAdmitted);
            initialized = true;
        }
        if (hasStarted(pod) || pod.getMetadata().getDeletionTimestamp() != null || isAdmitted(pod)) {
            return Optional.empty();
        }
        PodFootprint desired = PodFootprint.of(pod.getSpec());
        Optional<Rejection> rejection = nodes.get(new Key(null, pod.getSpec().getNodeName()))
                .flatMap(node -> new NodeFit(
                                node, podsOn(node.getMetadata().getName()).values())
                        .findRejection(pod.getSpec(), desired));
        if (rejection.isEmpty() && isActive(pod)) {
            podsOn(pod.getSpec().getNodeName()).put(pod.getMetadata().getUid(), desired);
        }
        return rejection;
    }

    /** Reserves the changed resources of an admitted pod, or returns why its resize must wait. */
    public synchronized Optional<Rejection> admitResize(Pod pod) {
        String uid = pod.getMetadata().getUid();
        String node = pod.getSpec().getNodeName();
        PodFootprint desired = PodFootprint.of(pod.getSpec());
        if (desired.equals(podsOn(node).getOrDefault(uid, desired))) {
            return Optional.empty();
        }
        Map<String, PodFootprint> others = new HashMap<>(podsOn(node));
        others.remove(uid);
        Optional<Rejection> rejection = nodes.get(new Key(null, node))
                .flatMap(found -> new NodeFit(found, others.values()).checkResize(desired));
        if (rejection.isEmpty()) {
            podsOn(node).put(uid, desired);
        }
        return rejection;
    }

    /**
     * Returns the node's shortfall for the pod by resource, or an empty map if the pod is also rejected for another
     * reason.
     */
    public synchronized Map<String, Long> shortfall(Pod pod) {
        return nodes.get(new Key(null, pod.getSpec().getNodeName()))
                .map(node -> new NodeFit(
                                node, podsOn(node.getMetadata().getName()).values())
                        .shortfall(pod.getSpec(), PodFootprint.of(pod.getSpec())))
                .orElse(Map.of());
    }

    /**
     * Returns whether the pod is still active. Resources reserved for a terminated or deleted pod would never be
     * released.
     */
    private boolean isActive(Pod pod) {
        return pods.get(Key.of(pod))
                .filter(now -> hasSameUid(now, pod) && !isTerminal(now))
                .isPresent();
    }

    private static boolean hasSameUid(Pod one, Pod other) {
        return one.getMetadata().getUid().equals(other.getMetadata().getUid());
    }

    private Map<String, PodFootprint> podsOn(String node) {
        return admittedPods.computeIfAbsent(node, any -> new HashMap<>());
    }

    private boolean isAdmitted(Pod pod) {
        return podsOn(pod.getSpec().getNodeName()).containsKey(pod.getMetadata().getUid());
    }

    private void markAdmitted(Pod pod) {
        if (!isTerminal(pod) && pod.getSpec().getNodeName() != null) {
            podsOn(pod.getSpec().getNodeName())
                    .put(
                            pod.getMetadata().getUid(),
                            PodFootprint.of(AllocatedResources.applyTo(pod).getSpec()));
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

    private synchronized void onChange(ObjectChange<Pod> change) {
        Pod pod = change.object();
        if (change.after() == null || isTerminal(pod)) {
            release(pod);
        }
        if (change.before() != null && !hasSameUid(change.before(), pod)) {
            release(change.before()); // its termination was missed
        }
    }

    private void release(Pod pod) {
        if (admittedPods.containsKey(pod.getSpec().getNodeName())) {
            podsOn(pod.getSpec().getNodeName()).remove(pod.getMetadata().getUid());
        }
    }
}
