package io.davit.scheduler.plugin.volumes;

import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Matches PVCs with PersistentVolumes. */
final class PvcMatcher {

    static final String SELECTED_NODE_ANNOTATION = "volume.kubernetes.io/selected-node";

    private static final String BIND_COMPLETED_ANNOTATION = "pv.kubernetes.io/bind-completed";

    private PvcMatcher() {}

    static boolean isBound(PersistentVolumeClaim pvc) {
        return !nullToEmpty(pvc.getSpec().getVolumeName()).isEmpty()
                && annotation(pvc, BIND_COMPLETED_ANNOTATION) != null;
    }

    static @Nullable String annotation(PersistentVolumeClaim pvc, String name) {
        Map<String, String> annotations = pvc.getMetadata().getAnnotations();
        return annotations == null ? null : annotations.get(name);
    }

    /** Returns whether the volume is unclaimed and satisfies the PVC. */
    static boolean isAvailableFor(PersistentVolume volume, PersistentVolumeClaim pvc) {
        return volume.getSpec().getClaimRef() == null
                && volume.getMetadata().getDeletionTimestamp() == null
                && storageSize(volume.getSpec().getCapacity()).compareTo(storageSize(pvc)) >= 0
                && nullToEmpty(pvc.getSpec().getStorageClassName())
                        .equals(nullToEmpty(volume.getSpec().getStorageClassName()))
                && isBlockMode(pvc.getSpec().getVolumeMode())
                        == isBlockMode(volume.getSpec().getVolumeMode())
                && volume.getSpec().getAccessModes().containsAll(pvc.getSpec().getAccessModes())
                && (pvc.getSpec().getSelector() == null
                        || LabelSelectors.matches(
                                pvc.getSpec().getSelector(),
                                volume.getMetadata().getLabels()));
    }

    static BigDecimal storageSize(PersistentVolumeClaim pvc) {
        return storageSize(
                pvc.getSpec().getResources() == null
                        ? null
                        : pvc.getSpec().getResources().getRequests());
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
