package io.davit.kubelet.volumes;

import io.davit.kubelet.access.PodContainers;
import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.scheduler.cluster.PvcReference;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** The names of the PVCs that were granted, by pod UID. After a restart, the pods' statuses tell instead. */
    private final Map<String, Set<String>> grantedByPodUid = new HashMap<>();

    /** Whether a pod may mount a PVC. */
    public sealed interface Decision {}

    /** @param shared whether another pod on the node has mounted the volume */
    public record Granted(PersistentVolume volume, boolean shared) implements Decision {}

    public record Denied(String message) implements Decision {}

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
                release(before);
            }
        });
    }

    /** Acquires the PVCs that the pod's containers mount, and returns a message for each that is denied. */
    public List<String> acquireAll(ClusterClient api, Pod pod) {
        Set<String> mounted = PodContainers.initAndAppContainers(pod)
                .flatMap(container -> container.getVolumeMounts().stream())
                .map(VolumeMount::getName)
                .collect(Collectors.toSet());
        List<String> failures = new ArrayList<>();
        for (Volume volume : pod.getSpec().getVolumes()) {
            if (PvcReference.hasPvc(volume)
                    && mounted.contains(volume.getName())
                    && acquire(api, pod, PvcReference.of(pod, volume)) instanceof Denied(String message)) {
                failures.add("MountVolume.SetUp failed for volume \"%s\" : %s".formatted(volume.getName(), message));
            }
        }
        return failures;
    }

    /**
     * Decides whether the pod may mount the PVC. If so, the pod uses the PVC until it has terminated.
     *
     * @param api the client of the pod's node
     */
    public Decision acquire(ClusterClient api, Pod pod, PvcReference reference) {
        PersistentVolumeClaim pvc = api.get(
                        PersistentVolumeClaim.class, pod.getMetadata().getNamespace(), reference.name())
                .orElse(null);
        if (pvc == null) {
            return new Denied("persistentvolumeclaim \"%s\" not found".formatted(reference.name()));
        }
        Optional<String> problem = findPvcProblem(pod, reference, pvc);
        if (problem.isPresent()) {
            return new Denied(problem.get());
        }
        PersistentVolume volume = findBoundVolume(api, pvc).orElse(null);
        if (volume == null) {
            return new Denied(
                    "persistentvolume \"%s\" is missing, or its claimRef does not refer to persistentvolumeclaim \"%s\""
                            .formatted(pvc.getSpec().getVolumeName(), reference.name()));
        }
        return findAffinityProblem(pod, volume)
                .<Decision>map(Denied::new)
                .orElseGet(() -> grantUnlessInUse(pod, reference, volume, PvcRules.isExclusive(pvc)));
    }

    /** Returns the PV that the PVC names, if its {@code claimRef} refers to that PVC. */
    public static Optional<PersistentVolume> findBoundVolume(ClusterClient api, PersistentVolumeClaim pvc) {
        try {
            return Optional.ofNullable(pvc.getSpec().getVolumeName())
                    .flatMap(name -> api.get(PersistentVolume.class, null, name))
                    .filter(volume -> PvcRules.isReservedFor(volume, pvc));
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

    private synchronized Decision grantUnlessInUse(
            Pod pod, PvcReference reference, PersistentVolume volume, boolean exclusive) {
        List<Pod> candidates = pods.find(PVC_INDEX, indexKey(pod, reference));
        List<Pod> users = candidates.stream()
                .filter(other -> !uid(other).equals(uid(pod)) && uses(other, reference))
                .toList();
        if (exclusive && !users.isEmpty() && !PodContainers.hasStarted(pod)) {
            return new Denied("volume uses the ReadWriteOncePod access mode and is already in use by another pod");
        }
        // The entry of a pod that has already been deleted would never be released.
        if (candidates.stream().anyMatch(each -> uid(each).equals(uid(pod)))) {
            grantedByPodUid.computeIfAbsent(uid(pod), any -> new HashSet<>()).add(reference.name());
        }
        String node = pod.getSpec().getNodeName();
        return new Granted(
                volume,
                users.stream().anyMatch(other -> node.equals(other.getSpec().getNodeName())));
    }

    private boolean uses(Pod pod, PvcReference reference) {
        return !IpAddresses.isTerminal(pod)
                && (PodContainers.hasStarted(pod)
                        || grantedByPodUid.getOrDefault(uid(pod), Set.of()).contains(reference.name()));
    }

    private synchronized void release(Pod pod) {
        grantedByPodUid.remove(uid(pod));
    }

    private static String indexKey(Pod pod, PvcReference reference) {
        return pod.getMetadata().getNamespace() + "/" + reference.name();
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }
}
