package io.davit.controllers.workloads.statefulsets;

import io.davit.controllers.workloads.ControllerRefs;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the owner references of a pod's PVC under the retention policy: the StatefulSet, the pod, or neither.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention">PVC
 *     retention</a>
 */
record PvcOwners(StatefulSet set, Pod pod) {

    /** Returns whether another controller owns the PVC although the retention policy would manage it. */
    boolean hasUnexpectedController(List<OwnerReference> existing) {
        var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return ("Delete".equals(policy.getWhenDeleted()) || "Delete".equals(policy.getWhenScaled()))
                && existing.stream()
                        .anyMatch(each -> matchesKindAndName(set, each) || matchesKindAndName(pod, each)
                                ? !refersToSetOrPod(each)
                                : Boolean.TRUE.equals(each.getController()));
    }

    /** Returns the owner references with this owner. Other non-controller owners are kept. */
    List<OwnerReference> withOwner(Optional<HasMetadata> owner, List<OwnerReference> existing) {
        List<OwnerReference> owners = new ArrayList<>(
                existing.stream().filter(each -> !refersToSetOrPod(each)).toList());
        owner.map(ControllerRefs::newControllerRef).ifPresent(owners::add);
        return owners;
    }

    private boolean refersToSetOrPod(OwnerReference reference) {
        return reference.getUid().equals(set.getMetadata().getUid())
                || reference.getUid().equals(pod.getMetadata().getUid());
    }

    private static boolean matchesKindAndName(HasMetadata object, OwnerReference reference) {
        return object.getKind().equals(reference.getKind())
                && object.getMetadata().getName().equals(reference.getName());
    }
}
