package io.davit.scheduler.plugin.volumes;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.cluster.PvcReference;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.Check;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.plugin.FilterPlugin.Rejection;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code VolumeBinding} filter: accepts nodes that can access the pod's bound volumes and where its unbound PVCs
 * can be bound or provisioned.
 */
public final class VolumeBindingFilter {

    private VolumeBindingFilter() {}

    public static Check prepare(PodInfo pod, ClusterSnapshot cluster) {
        if (pod.claims().isEmpty()) {
            return FilterPlugin.ANY_NODE;
        }
        List<PersistentVolume> volumes = new ArrayList<>();
        boolean lost = false;
        boolean waiting = false;
        for (PvcReference use : pod.claims()) {
            Optional<PersistentVolumeClaim> found = cluster.pvc(pod, use.name());
            String problem = unschedulableReason(use, found.orElse(null));
            if (!problem.isEmpty()) {
                return new Rejection(problem);
            }
            PersistentVolumeClaim claim = found.orElseThrow();
            if (PvcMatcher.isBound(claim)) {
                Optional<PersistentVolume> volume =
                        cluster.volume(claim.getSpec().getVolumeName());
                volume.ifPresent(volumes::add);
                lost |= volume.isEmpty();
            } else {
                waiting |= !waitsForFirstConsumer(claim, cluster);
            }
        }
        if (waiting) {
            return new Rejection("pod has unbound immediate PersistentVolumeClaims");
        }
        if (lost) {
            return node ->
                    Reason.unresolvable("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)");
        }
        List<PersistentVolumeClaim> delayed = delayedBindingClaims(pod, cluster);
        List<PersistentVolume> candidates = VolumePlan.candidateVolumes(delayed, cluster);
        return node -> {
            List<Reason> reasons = new ArrayList<>();
            if (!volumes.stream().allMatch(volume -> VolumePlan.isReachable(volume, node))) {
                reasons.add(new Reason("node(s) didn't match PersistentVolume's node affinity", false));
            }
            if (!delayed.isEmpty()) {
                reasons.addAll(
                        VolumePlan.forNode(node, delayed, candidates, cluster).problems());
            }
            return reasons;
        };
    }

    /** Returns the pod's unbound PVCs with {@code WaitForFirstConsumer}. */
    public static List<PersistentVolumeClaim> delayedBindingClaims(PodInfo pod, ClusterSnapshot cluster) {
        return pod.claims().stream()
                .flatMap(use -> cluster.pvc(pod, use.name()).stream())
                .filter(claim -> !PvcMatcher.isBound(claim))
                .toList();
    }

    private static boolean waitsForFirstConsumer(PersistentVolumeClaim claim, ClusterSnapshot cluster) {
        return PvcMatcher.nullToEmpty(claim.getSpec().getVolumeName()).isEmpty()
                && cluster.storageClass(claim)
                        .filter(storage -> "WaitForFirstConsumer".equals(storage.getVolumeBindingMode()))
                        .isPresent();
    }

    /** Returns why the PVC currently makes the pod unschedulable on any node. */
    private static String unschedulableReason(PvcReference use, @Nullable PersistentVolumeClaim claim) {
        if (claim == null) {
            return use.ephemeral()
                    ? "waiting for ephemeral volume controller to create the persistentvolumeclaim \"%s\""
                            .formatted(use.name())
                    : "persistentvolumeclaim \"%s\" not found".formatted(use.name());
        }
        if (claim.getStatus() != null && "Lost".equals(claim.getStatus().getPhase())) {
            return "persistentvolumeclaim \"%s\" bound to non-existent persistentvolume \"%s\""
                    .formatted(use.name(), claim.getSpec().getVolumeName());
        }
        return claim.getMetadata().getDeletionTimestamp() != null
                ? "persistentvolumeclaim \"%s\" is being deleted".formatted(use.name())
                : "";
    }
}
