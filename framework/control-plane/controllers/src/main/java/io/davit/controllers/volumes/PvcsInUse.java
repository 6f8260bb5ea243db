package io.davit.controllers.volumes;

import io.davit.controllers.workloads.PodStates;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the PVCs that pods use.
 *
 * <p>Pods are listed from the API server, because one may have just been created. The result is shared with the other
 * PVCs of the namespace that were waiting for it, because many may be deleted at once.
 */
final class PvcsInUse {

    private final Cluster cluster;
    private String cachedNamespace = "";
    private long listedAtNanos = System.nanoTime();
    private Set<Use> cachedUses = Set.of();

    /** @param ownerUid the owner that the PVC must have to be the one in use; null for any */
    private record Use(String pvcName, @Nullable String ownerUid) {}

    PvcsInUse(Cluster cluster) {
        this.cluster = cluster;
    }

    boolean contains(PersistentVolumeClaim claim) {
        ObjectMeta meta = claim.getMetadata();
        Set<Use> uses = usesIn(meta.getNamespace(), System.nanoTime());
        return uses.contains(new Use(meta.getName(), null))
                || meta.getOwnerReferences().stream()
                        .anyMatch(owner -> uses.contains(new Use(meta.getName(), owner.getUid())));
    }

    /** Returns the PVCs in use in a namespace, as of this {@link System#nanoTime()} or later. */
    private synchronized Set<Use> usesIn(String targetNamespace, long sinceNanos) {
        if (!targetNamespace.equals(cachedNamespace) || listedAtNanos - sinceNanos < 0) {
            long now = System.nanoTime();
            cachedUses = cluster.client().pods().inNamespace(targetNamespace).list().getItems().stream()
                    .filter(PvcsInUse::isScheduled)
                    .flatMap(PvcsInUse::uses)
                    .collect(Collectors.toSet());
            cachedNamespace = targetNamespace;
            listedAtNanos = now;
        }
        return cachedUses;
    }

    private static boolean isScheduled(Pod pod) {
        return !Objects.requireNonNullElse(pod.getSpec().getNodeName(), "").isEmpty();
    }

    /**
     * Returns the PVCs that a pod protects. A pod in foreground deletion waits for the PVCs of its ephemeral volumes,
     * so those must not wait for it.
     */
    private static Stream<Use> uses(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getEphemeral() == null || !isShutDown(pod))
                .flatMap(volume ->
                        PodStates.pvcName(pod, volume).map(name -> new Use(name, requiredOwner(pod, volume))).stream());
    }

    /** A pod cannot start while another PVC has the name of its ephemeral volume, so it must not protect that PVC. */
    private static @Nullable String requiredOwner(Pod pod, Volume volume) {
        return volume.getEphemeral() != null && "Pending".equals(pod.getStatus().getPhase())
                ? pod.getMetadata().getUid()
                : null;
    }

    /** Returns whether the pod is deleted and has no running containers, although a finalizer may still retain it. */
    private static boolean isShutDown(Pod pod) {
        ObjectMeta meta = pod.getMetadata();
        return meta.getDeletionTimestamp() != null && Objects.equals(meta.getDeletionGracePeriodSeconds(), 0L);
    }
}
