package io.davit.controllers.volumes;

import io.davit.operator.client.LabelSelectors;
import io.davit.scheduler.predicates.PvcRules;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Matches PVCs with PVs.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding">Binding</a>
 */
final class VolumeMatcher {

    private static final String STORAGE_RESOURCE = "storage";

    private VolumeMatcher() {}

    /** Returns the PV that is reserved for the PVC, or else the smallest that matches. */
    static Optional<PersistentVolume> findBestMatch(PersistentVolumeClaim claim, Collection<PersistentVolume> volumes) {
        return findPrebound(claim, volumes)
                .or(() -> volumes.stream()
                        .filter(volume -> volume.getSpec().getClaimRef() == null
                                && volume.getMetadata().getDeletionTimestamp() == null
                                && mismatchReason(claim, volume).isEmpty())
                        .min(Comparator.comparing((PersistentVolume volume) ->
                                        storageSize(volume.getSpec().getCapacity()))
                                .thenComparing(volume -> volume.getMetadata().getName())));
    }

    /** Returns the PV whose {@code claimRef} refers to the PVC. */
    static Optional<PersistentVolume> findPrebound(PersistentVolumeClaim claim, Collection<PersistentVolume> volumes) {
        return volumes.stream()
                .filter(volume -> PvcRules.isReservedFor(volume, claim))
                .findFirst();
    }

    /** Returns why the PVC cannot bind to the PV; empty if it can. */
    static Optional<String> mismatchReason(PersistentVolumeClaim claim, PersistentVolume volume) {
        if (storageSize(volume.getSpec().getCapacity())
                        .compareTo(storageSize(claim.getSpec().getResources().getRequests()))
                < 0) {
            return Optional.of("requested PV is too small");
        }
        if (!nullToEmpty(claim.getSpec().getStorageClassName())
                .equals(nullToEmpty(volume.getSpec().getStorageClassName()))) {
            return Optional.of("storageClassName does not match");
        }
        if (!volumeModeOrDefault(claim.getSpec().getVolumeMode())
                .equals(volumeModeOrDefault(volume.getSpec().getVolumeMode()))) {
            return Optional.of("incompatible volumeMode");
        }
        if (!volume.getSpec().getAccessModes().containsAll(claim.getSpec().getAccessModes())) {
            return Optional.of("incompatible accessMode");
        }
        boolean selected = claim.getSpec().getSelector() == null
                || LabelSelectors.matches(
                        claim.getSpec().getSelector(), volume.getMetadata().getLabels());
        return selected ? Optional.empty() : Optional.of("selector does not match");
    }

    private static BigDecimal storageSize(@Nullable Map<String, Quantity> amounts) {
        Quantity size = amounts == null ? null : amounts.get(STORAGE_RESOURCE);
        return size == null ? BigDecimal.ZERO : size.getNumericalAmount();
    }

    private static String volumeModeOrDefault(@Nullable String mode) {
        return isEmpty(mode) ? "Filesystem" : nullToEmpty(mode);
    }

    private static String nullToEmpty(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }

    static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }
}
