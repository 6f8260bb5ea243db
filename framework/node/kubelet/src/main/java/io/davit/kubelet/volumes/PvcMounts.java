package io.davit.kubelet.volumes;

import io.davit.kubelet.access.PodContainers;
import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.scheduler.predicates.PvcReference;
import io.davit.scheduler.predicates.PvcRules;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/**
 * Decides, as a kubelet does, whether a pod may mount a PVC, and tracks which pods do. Real and simulated nodes share
 * it.
 *
 * <p>A pod that has started keeps its PV as long as the binding is intact, whatever else changes.
 */
public final class PvcMounts {

    private static final String PVC_INDEX = "node-mounts-claims";
    private static final String PROTECTION_FINALIZER = "kubernetes.io/pvc-protection";

    private final Cache<Pod> pods;
    private final Cache<Node> nodes;

    /** By namespace and name of the PVC. After a restart, the pods' statuses tell who uses a PVC instead. */
    private final Map<String, Mounts> mountsByPvc = new ConcurrentHashMap<>();

    /** The pods that have mounted a PVC, and the lock that is held while a pod mounts it. */
    private record Mounts(Lock lock, Set<String> podUids) {}

    /** Prepares a PV for a pod. */
    @FunctionalInterface
    public interface Mounter<T, E extends Exception> {

        /** @param shared whether another pod on the node has mounted the volume */
        T mount(PersistentVolume volume, boolean shared) throws E;
    }

    /** The outcome of an attempt to mount a PVC. */
    public sealed interface Outcome<T> {}

    public record Mounted<T>(T result) implements Outcome<T> {}

    public record Denied<T>(String message) implements Outcome<T> {}

    /** Must be called during controller startup. */
    public PvcMounts(Cluster cluster) {
        this.pods = cluster.indexed(
                Pod.class,
                PVC_INDEX,
                pod -> PvcReference.of(pod).stream()
                        .map(pvc -> indexKey(pod, pvc))
                        .toList());
        this.nodes = cluster.cache(Node.class);
        pods.onChange(change -> {
            Pod before = change.before();
            if (before != null && (change.after() == null || !uid(before).equals(uid(change.object())))) {
                PvcReference.of(before).forEach(reference -> release(before, reference));
            }
        });
    }

    /** Mounts the PVCs of a simulated pod's containers, and returns a message for each that is denied. */
    public List<String> mountAll(ClusterClient api, Pod pod) {
        Set<String> mounted = PodContainers.initAndAppContainers(pod)
                .flatMap(container -> container.getVolumeMounts().stream())
                .map(VolumeMount::getName)
                .collect(Collectors.toSet());
        List<String> failures = new ArrayList<>();
        for (Volume volume : pod.getSpec().getVolumes()) {
            if (PvcReference.hasPvc(volume)
                    && mounted.contains(volume.getName())
                    && mount(api, pod, PvcReference.of(pod, volume), (found, shared) -> found)
                            instanceof Denied<?>(String message)) {
                failures.add("MountVolume.SetUp failed for volume \"%s\" : %s".formatted(volume.getName(), message));
            }
        }
        return failures;
    }

    /**
     * Calls the mounter if the pod may mount the PVC, for one pod of that PVC at a time. Unless the mounter fails, the
     * pod then uses the PVC until it has terminated.
     *
     * @param api the client of the pod's node
     */
    public <T, E extends Exception> Outcome<T> mount(
            ClusterClient api, Pod pod, PvcReference reference, Mounter<T, E> mounter) throws E {
        PersistentVolumeClaim pvc = api.get(
                        PersistentVolumeClaim.class, pod.getMetadata().getNamespace(), reference.name())
                .orElse(null);
        if (pvc == null) {
            return new Denied<>("persistentvolumeclaim \"%s\" not found".formatted(reference.name()));
        }
        Optional<String> problem = findPvcProblem(pod, reference, pvc);
        if (problem.isPresent()) {
            return new Denied<>(problem.get());
        }
        PersistentVolume volume = findBoundVolume(api, pvc).orElse(null);
        if (volume == null) {
            return new Denied<>(
                    "persistentvolume \"%s\" is missing, or its claimRef does not refer to persistentvolumeclaim \"%s\""
                            .formatted(pvc.getSpec().getVolumeName(), reference.name()));
        }
        Optional<String> inaccessible = findAffinityProblem(pod, volume);
        if (inaccessible.isPresent()) {
            return new Denied<>(inaccessible.get());
        }
        Mounts mounts = mountsByPvc.computeIfAbsent(
                indexKey(pod, reference), any -> new Mounts(new ReentrantLock(), ConcurrentHashMap.newKeySet()));
        mounts.lock().lock();
        try {
            List<Pod> users = findOtherUsers(pod, reference, mounts);
            if (PvcRules.isExclusive(pvc) && !users.isEmpty() && !PodContainers.hasStarted(pod)) {
                return new Denied<>(
                        "volume uses the ReadWriteOncePod access mode and is already in use by another pod");
            }
            String node = pod.getSpec().getNodeName();
            T result = mounter.mount(
                    volume,
                    users.stream().anyMatch(other -> node.equals(other.getSpec().getNodeName())));
            mounts.podUids().add(uid(pod));
            return new Mounted<>(result);
        } finally {
            mounts.lock().unlock();
            if (pods.get(Key.of(pod))
                    .filter(cached -> uid(cached).equals(uid(pod)))
                    .isEmpty()) {
                release(pod, reference); // it was deleted in the meantime
            }
        }
    }

    /** Returns the PV that the PVC names, if its {@code claimRef} has the UID of that PVC. */
    public static Optional<PersistentVolume> findBoundVolume(ClusterClient api, PersistentVolumeClaim pvc) {
        try {
            return Optional.ofNullable(pvc.getSpec().getVolumeName())
                    .flatMap(name -> api.get(PersistentVolume.class, null, name))
                    .filter(volume -> PvcRules.isBoundTo(volume, pvc));
        } catch (KubernetesClientException e) {
            // A node may read only the PVs whose claimRef refers to a PVC of its pods.
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Optional<String> findPvcProblem(Pod pod, PvcReference reference, PersistentVolumeClaim pvc) {
        // The finalizer keeps a deleted PVC until its pods are gone.
        if (pvc.getMetadata().getDeletionTimestamp() != null && !pvc.hasFinalizer(PROTECTION_FINALIZER)) {
            return Optional.of("persistentvolumeclaim \"%s\" is being deleted".formatted(reference.name()));
        }
        if (pvc.getStatus() == null
                || !"Bound".equals(pvc.getStatus().getPhase())
                || pvc.getSpec().getVolumeName() == null) {
            return Optional.of("persistentvolumeclaim \"%s\" is not bound".formatted(reference.name()));
        }
        return reference.ephemeral() && !PodContainers.hasStarted(pod)
                ? PvcRules.findOwnerProblem(pvc, pod)
                : Optional.empty();
    }

    private Optional<String> findAffinityProblem(Pod pod, PersistentVolume volume) {
        String node = pod.getSpec().getNodeName();
        boolean accessible = PodContainers.hasStarted(pod)
                || nodes.get(new Key(null, node))
                        .filter(found -> PvcRules.matchesNodeAffinity(volume, found))
                        .isPresent();
        return accessible
                ? Optional.empty()
                : Optional.of("node \"%s\" does not match the nodeAffinity of persistentvolume \"%s\""
                        .formatted(node, volume.getMetadata().getName()));
    }

    private List<Pod> findOtherUsers(Pod pod, PvcReference reference, Mounts mounts) {
        return pods.find(PVC_INDEX, indexKey(pod, reference)).stream()
                .filter(other -> !uid(other).equals(uid(pod)) && !IpAddresses.isTerminal(other))
                .filter(other ->
                        PodContainers.hasStarted(other) || mounts.podUids().contains(uid(other)))
                .toList();
    }

    private void release(Pod deleted, PvcReference reference) {
        mountsByPvc.computeIfPresent(indexKey(deleted, reference), (key, mounts) -> {
            mounts.podUids().remove(uid(deleted));
            return pods.find(PVC_INDEX, key).isEmpty() ? null : mounts;
        });
    }

    private static String indexKey(Pod pod, PvcReference reference) {
        return pod.getMetadata().getNamespace() + "/" + reference.name();
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }
}
