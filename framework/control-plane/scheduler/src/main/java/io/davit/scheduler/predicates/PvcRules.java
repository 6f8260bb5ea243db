package io.davit.scheduler.predicates;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import java.util.Optional;

/**
 * The rules for which pod may use a PVC and its PV. The PV controller, the scheduler and the nodes share them, because a
 * pod with a {@code nodeName} never passes the scheduler.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding">Binding</a>
 */
public final class PvcRules {

    private PvcRules() {}

    /** Returns whether the PV's {@code claimRef} refers to the PVC. One without a UID matches any PVC of its name. */
    public static boolean isReservedFor(PersistentVolume volume, PersistentVolumeClaim pvc) {
        ObjectReference reference = volume.getSpec().getClaimRef();
        ObjectMeta meta = pvc.getMetadata();
        return reference != null
                && meta.getName().equals(reference.getName())
                && meta.getNamespace().equals(reference.getNamespace())
                && (reference.getUid() == null
                        || reference.getUid().isEmpty()
                        || reference.getUid().equals(meta.getUid()));
    }

    /** Returns whether the PV controller has bound the PV to this very PVC, which a node requires to mount it. */
    public static boolean isBoundTo(PersistentVolume volume, PersistentVolumeClaim pvc) {
        return isReservedFor(volume, pvc)
                && pvc.getMetadata()
                        .getUid()
                        .equals(volume.getSpec().getClaimRef().getUid());
    }

    /** Returns why the PVC that has the name of a pod's ephemeral volume is not that volume. */
    public static Optional<String> findOwnerProblem(PersistentVolumeClaim pvc, Pod pod) {
        ObjectMeta meta = pod.getMetadata();
        boolean owned = pvc.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> Boolean.TRUE.equals(owner.getController())
                        && owner.getUid().equals(meta.getUid()));
        return owned
                ? Optional.empty()
                : Optional.of("PVC %1$s/%2$s was not created for pod %1$s/%3$s (pod is not owner)"
                        .formatted(meta.getNamespace(), pvc.getMetadata().getName(), meta.getName()));
    }

    /** Returns whether the node can access the PV. */
    public static boolean matchesNodeAffinity(PersistentVolume volume, Node node) {
        VolumeNodeAffinity affinity = volume.getSpec().getNodeAffinity();
        return affinity == null
                || affinity.getRequired() == null
                || affinity.getRequired().getNodeSelectorTerms().stream()
                        .anyMatch(term -> NodeMatcher.matches(term, node));
    }

    /** Returns whether only one pod at a time may use the PVC. */
    public static boolean isExclusive(PersistentVolumeClaim pvc) {
        return pvc.getSpec().getAccessModes().contains("ReadWriteOncePod");
    }
}
