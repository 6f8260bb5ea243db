package io.davit.scheduler.plugin.volumes;

import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Matches PVCs with PersistentVolumes. */
final class PvcMatcher {

    static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    private static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    private PvcMatcher() {}

    static boolean isBound(PersistentVolumeClaim claim) {
        return !nullToEmpty(claim.getSpec().getVolumeName()).isEmpty() && annotation(claim, BIND_COMPLETED) != null;
    }

    static @Nullable String annotation(PersistentVolumeClaim claim, String name) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        return annotations == null ? null : annotations.get(name);
    }

    /** Returns whether the volume is reserved for this PVC. */
    static boolean isReservedFor(PersistentVolume volume, PersistentVolumeClaim claim) {
        ObjectReference reference = volume.getSpec().getClaimRef();
        return reference != null
                && claim.getMetadata().getName().equals(reference.getName())
                && claim.getMetadata().getNamespace().equals(reference.getNamespace());
    }

    /** Returns whether the volume is unclaimed and satisfies the PVC. */
    static boolean isAvailableFor(PersistentVolume volume, PersistentVolumeClaim claim) {
        return volume.getSpec().getClaimRef() == null
                && volume.getMetadata().getDeletionTimestamp() == null
                && storageSize(volume.getSpec().getCapacity()).compareTo(storageSize(claim)) >= 0
                && nullToEmpty(claim.getSpec().getStorageClassName())
                        .equals(nullToEmpty(volume.getSpec().getStorageClassName()))
                && isBlockMode(claim.getSpec().getVolumeMode())
                        == isBlockMode(volume.getSpec().getVolumeMode())
                && volume.getSpec().getAccessModes().containsAll(claim.getSpec().getAccessModes())
                && (claim.getSpec().getSelector() == null
                        || LabelSelectors.matches(
                                claim.getSpec().getSelector(),
                                volume.getMetadata().getLabels()));
    }

    static BigDecimal storageSize(PersistentVolumeClaim claim) {
        return storageSize(
                claim.getSpec().getResources() == null
                        ? null
                        : claim.getSpec().getResources().getRequests());
    }

    static BigDecimal storageSize(@Nullable Map<String, Quantity> amounts) {
        Quantity size = amounts == null ? null : amounts.get("storage");
        return size == null ? BigDecimal.ZERO : size.getNumericalAmount();
    }

    private static boolean isBlockMode(@Nullable String mode) {
        return "Block".equals(mode);
    }

    static String nullToEmpty(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }
}
