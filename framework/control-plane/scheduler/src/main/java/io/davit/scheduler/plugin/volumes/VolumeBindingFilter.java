package io.davit.scheduler.plugin.volumes;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
import io.davit.scheduler.plugin.FilterPlugin.PreFilterRejection;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.predicates.PvcReference;
import io.davit.scheduler.predicates.PvcRules;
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

    public static NodeCheck preFilter(PodInfo pod, ClusterSnapshot cluster) {
        if (pod.pvcReferences().isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        List<PersistentVolume> volumes = new ArrayList<>();
        boolean hasMissingVolume = false;
        boolean hasUnboundImmediatePvc = false;
        for (PvcReference pvcReference : pod.pvcReferences()) {
            Optional<PersistentVolumeClaim> found = cluster.findPvc(pod, pvcReference.name());
            String problem = unschedulableReason(pod, pvcReference, found.orElse(null));
            if (!problem.isEmpty()) {
                return new PreFilterRejection(problem);
            }
            PersistentVolumeClaim pvc = found.orElseThrow();
            if (PvcMatcher.isBound(pvc)) {
                Optional<PersistentVolume> volume =
                        cluster.findVolume(pvc.getSpec().getVolumeName());
                // A copy of a bound PVC names the original's PV. No claimRef may only mean that the cache lags behind.
                if (volume.filter(each -> each.getSpec().getClaimRef() != null && !PvcRules.isReservedFor(each, pvc))
                        .isPresent()) {
                    return new PreFilterRejection(
                            "the claimRef of persistentvolume \"%s\" does not refer to persistentvolumeclaim \"%s\""
                                    .formatted(pvc.getSpec().getVolumeName(), pvcReference.name()));
                }
                volume.ifPresent(volumes::add);
                hasMissingVolume |= volume.isEmpty();
            } else {
                hasUnboundImmediatePvc |= !waitsForFirstConsumer(pvc, cluster);
            }
        }
        if (hasUnboundImmediatePvc) {
            return new PreFilterRejection("pod has unbound immediate PersistentVolumeClaims");
        }
        if (hasMissingVolume) {
            return node ->
                    Reason.unresolvable("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)");
        }
        List<PersistentVolumeClaim> delayed = delayedBindingPvcs(pod, cluster);
        List<PersistentVolume> candidates = VolumePlan.candidateVolumes(delayed, cluster);
        return node -> {
            List<Reason> reasons = new ArrayList<>();
            if (!volumes.stream().allMatch(volume -> PvcRules.matchesNodeAffinity(volume, node.node()))) {
                reasons.add(new Reason("node(s) didn't match PersistentVolume's node affinity", false));
            }
            if (!delayed.isEmpty()) {
                reasons.addAll(
                        VolumePlan.forNode(node, delayed, candidates, cluster).rejectionReasons());
            }
            return reasons;
        };
    }

    /** Returns the pod's unbound PVCs with {@code WaitForFirstConsumer}. */
    public static List<PersistentVolumeClaim> delayedBindingPvcs(PodInfo pod, ClusterSnapshot cluster) {
        return pod.pvcReferences().stream()
                .flatMap(pvcReference -> cluster.findPvc(pod, pvcReference.name()).stream())
                .filter(pvc -> !PvcMatcher.isBound(pvc))
                .toList();
    }

    private static boolean waitsForFirstConsumer(PersistentVolumeClaim pvc, ClusterSnapshot cluster) {
        return PvcMatcher.nullToEmpty(pvc.getSpec().getVolumeName()).isEmpty()
                && cluster.findStorageClass(pvc)
                        .filter(storage -> "WaitForFirstConsumer".equals(storage.getVolumeBindingMode()))
                        .isPresent();
    }

    /** Returns why the PVC currently makes the pod unschedulable on any node. */
    private static String unschedulableReason(
            PodInfo pod, PvcReference pvcReference, @Nullable PersistentVolumeClaim pvc) {
        if (pvc == null) {
            return pvcReference.ephemeral()
                    ? "waiting for ephemeral volume controller to create the persistentvolumeclaim \"%s\""
                            .formatted(pvcReference.name())
                    : "persistentvolumeclaim \"%s\" not found".formatted(pvcReference.name());
        }
        if (pvc.getStatus() != null && "Lost".equals(pvc.getStatus().getPhase())) {
            return "persistentvolumeclaim \"%s\" bound to non-existent persistentvolume \"%s\""
                    .formatted(pvcReference.name(), pvc.getSpec().getVolumeName());
        }
        if (pvc.getMetadata().getDeletionTimestamp() != null) {
            return "persistentvolumeclaim \"%s\" is being deleted".formatted(pvcReference.name());
        }
        return pvcReference.ephemeral()
                ? PvcRules.findOwnerProblem(pvc, pod.pod()).orElse("")
                : "";
    }
}
