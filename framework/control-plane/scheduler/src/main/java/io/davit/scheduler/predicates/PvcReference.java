package io.davit.scheduler.predicates;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;

/**
 * A PVC that a pod mounts.
 *
 * @param ephemeral whether it belongs to a generic ephemeral volume of the pod
 */
public record PvcReference(String name, boolean ephemeral) {

    public static List<PvcReference> of(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(PvcReference::hasPvc)
                .map(volume -> of(pod, volume))
                .toList();
    }

    public static boolean hasPvc(Volume volume) {
        return volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null;
    }

    /** Returns the PVC of a volume that {@linkplain #hasPvc has one}. */
    public static PvcReference of(Pod pod, Volume volume) {
        return volume.getPersistentVolumeClaim() != null
                ? new PvcReference(volume.getPersistentVolumeClaim().getClaimName(), false)
                : new PvcReference(pod.getMetadata().getName() + "-" + volume.getName(), true);
    }
}
