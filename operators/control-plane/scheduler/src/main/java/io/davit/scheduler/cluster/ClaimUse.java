package io.davit.scheduler.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;

/**
 * A PVC that a pod mounts.
 *
 * @param ephemeral whether it belongs to a generic ephemeral volume of the pod
 */
public record ClaimUse(String name, boolean ephemeral) {

    public static List<ClaimUse> of(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null)
                .map(volume -> of(pod, volume))
                .toList();
    }

    private static ClaimUse of(Pod pod, Volume volume) {
        return volume.getPersistentVolumeClaim() != null
                ? new ClaimUse(volume.getPersistentVolumeClaim().getClaimName(), false)
                : new ClaimUse(pod.getMetadata().getName() + "-" + volume.getName(), true);
    }
}
