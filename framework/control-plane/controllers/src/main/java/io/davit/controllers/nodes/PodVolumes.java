package io.davit.controllers.nodes;

import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Tracks which PersistentVolumes the pods on each node use, and enqueues a node when that may have changed. */
final class PodVolumes {

    private static final String NODE_INDEX = "node of pods with PVCs";
    private static final String PVC_INDEX = "PVCs of scheduled pods";

    private final Cache<Pod> podsByNode;
    private final Cache<Pod> podsByClaim;
    private final Cache<PersistentVolumeClaim> claims;
    private final Cache<PersistentVolume> volumes;

    PodVolumes(Cluster cluster) {
        podsByNode = cluster.indexed(Pod.class, NODE_INDEX, PodVolumes::nodeNames);
        podsByClaim = cluster.indexed(Pod.class, PVC_INDEX, PodVolumes::claimKeys);
        cluster.watchAll(Pod.class, PodVolumes::nodeKeys);
        claims = cluster.watchAll(PersistentVolumeClaim.class, claim -> nodesUsing(Key.of(claim)));
        volumes = cluster.watchAll(PersistentVolume.class, this::nodesUsing);
    }

    /** Returns the pods on a node that have not terminated, by the names of their PersistentVolumes. */
    Map<String, List<Pod>> podsByVolume(String node) {
        Map<String, List<Pod>> used = new TreeMap<>();
        for (Pod pod : podsByNode.find(NODE_INDEX, node)) {
            for (Volume volume : pod.getSpec().getVolumes()) {
                findPvc(pod, volume)
                        .map(claim -> claim.getSpec().getVolumeName())
                        .filter(name -> !name.isEmpty())
                        .ifPresent(name -> used.computeIfAbsent(name, any -> new ArrayList<>())
                                .add(pod));
            }
        }
        return used;
    }

    Optional<PersistentVolume> findVolume(String name) {
        return name.isEmpty() ? Optional.empty() : volumes.get(new Key(null, name));
    }

    /** Returns whether the volume is bound to a PVC of the pod. Any PVC can name any volume, so that is no proof. */
    boolean isBound(PersistentVolume volume, Pod pod) {
        ObjectReference reference = volume.getSpec().getClaimRef();
        return reference != null
                && pod.getSpec().getVolumes().stream()
                        .flatMap(each -> findPvc(pod, each).stream())
                        .anyMatch(claim -> claim.getMetadata().getUid().equals(reference.getUid()));
    }

    /** Returns the keys of the nodes whose pods use the volume. */
    List<Key> nodesUsing(PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return claim == null || claim.getName() == null
                ? List.of()
                : nodesUsing(new Key(claim.getNamespace(), claim.getName()));
    }

    private List<Key> nodesUsing(Key claim) {
        return podsByClaim.find(PVC_INDEX, claim.toString()).stream()
                .flatMap(pod -> nodeKeys(pod).stream())
                .toList();
    }

    /** The PVC of an ephemeral volume counts only if the pod owns it. */
    private Optional<PersistentVolumeClaim> findPvc(Pod pod, Volume volume) {
        return PodStates.pvcName(pod, volume)
                .flatMap(name -> claims.get(new Key(pod.getMetadata().getNamespace(), name)))
                .filter(claim -> volume.getEphemeral() == null
                        || claim.getMetadata().getOwnerReferences().stream()
                                .anyMatch(owner -> Objects.equals(
                                        owner.getUid(), pod.getMetadata().getUid())));
    }

    private static List<Key> nodeKeys(Pod pod) {
        return nodeNames(pod).stream().map(node -> new Key(null, node)).toList();
    }

    private static List<String> nodeNames(Pod pod) {
        return claimKeys(pod).isEmpty() ? List.of() : PodReadinessMarker.boundNodeNames(pod);
    }

    private static List<String> claimKeys(Pod pod) {
        return PodStates.isTerminal(pod)
                        || PodReadinessMarker.boundNodeNames(pod).isEmpty()
                ? List.of()
                : pod.getSpec().getVolumes().stream()
                        .flatMap(volume -> PodStates.pvcName(pod, volume).stream())
                        .map(name -> new Key(pod.getMetadata().getNamespace(), name).toString())
                        .distinct()
                        .toList();
    }
}
