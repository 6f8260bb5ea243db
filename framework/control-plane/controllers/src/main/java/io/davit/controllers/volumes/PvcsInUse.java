package io.davit.controllers.volumes;

import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    private Set<String> cachedPvcNames = Set.of();

    PvcsInUse(Cluster cluster) {
        this.cluster = cluster;
    }

    boolean contains(Key claim) {
        return pvcNamesInUse(Objects.requireNonNullElse(claim.namespace(), ""), System.nanoTime())
                .contains(claim.name());
    }

    /** Returns the PVCs in use in a namespace, as of this {@link System#nanoTime()} or later. */
    private synchronized Set<String> pvcNamesInUse(String targetNamespace, long sinceNanos) {
        if (!targetNamespace.equals(cachedNamespace) || listedAtNanos - sinceNanos < 0) {
            long now = System.nanoTime();
            cachedPvcNames = cluster.client().pods().inNamespace(targetNamespace).list().getItems().stream()
                    .filter(PvcsInUse::isScheduled)
                    .flatMap(PvcsInUse::claimNames)
                    .collect(Collectors.toSet());
            cachedNamespace = targetNamespace;
            listedAtNanos = now;
        }
        return cachedPvcNames;
    }

    private static boolean isScheduled(Pod pod) {
        return !Objects.requireNonNullElse(pod.getSpec().getNodeName(), "").isEmpty();
    }

    /**
     * Returns the PVCs that a pod protects. A pod in foreground deletion waits for the PVCs of its ephemeral volumes,
     * so those must not wait for it.
     */
    private static Stream<String> claimNames(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getEphemeral() == null || !isShutDown(pod))
                .flatMap(volume -> PodStates.pvcName(pod, volume).stream());
    }

    /** Returns whether the pod is deleted and has no running containers, although a finalizer may still retain it. */
    private static boolean isShutDown(Pod pod) {
        ObjectMeta meta = pod.getMetadata();
        return meta.getDeletionTimestamp() != null && Objects.equals(meta.getDeletionGracePeriodSeconds(), 0L);
    }
}
