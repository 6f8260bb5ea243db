package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.migration.StorageClassMapping;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.locations.BackupException;
import io.davit.repository.crypto.Spool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the PV of a restored PVC: its original one if that is available, otherwise a new one. Kubernetes binds a PVC
 * without {@code volumeName} to any matching unclaimed PV, whatever data it holds, so a PVC that could get such a PV
 * stays pending instead.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume">Reserving
 *     a PersistentVolume</a>
 */
final class VolumeBinding {

    static final String PVCS_RESOURCE = "persistentvolumeclaims";
    static final String PVS_RESOURCE = "persistentvolumes";

    private static final String VOLUME_NAME_POINTER = "/spec/volumeName";
    private static final String STORAGE_CLASS_NAME_POINTER = "/spec/storageClassName";
    private static final String CLAIM_REF_POINTER = "/spec/claimRef";
    private static final int HTTP_FORBIDDEN = 403;
    private static final int MAX_ATTEMPTS = 3;

    private final ClusterObjectClient clusterObjects;
    private final RestorableVolumes restorableVolumes;
    private final RestoreProgress restoreProgress;
    private final Advice advice;
    private final Set<String> restoredPvNames;
    private final Set<String> omittedPvNames;
    private @Nullable List<UnclaimedVolume> unclaimedVolumes;

    private record UnclaimedVolume(String name, String storageClass, BigDecimal bytes) {}

    VolumeBinding(
            ClusterObjectClient clusterObjects,
            RestorableVolumes restorableVolumes,
            List<PlannedAction> planned,
            RestoreProgress restoreProgress,
            Advice advice) {
        this.advice = advice;
        this.clusterObjects = clusterObjects;
        this.restorableVolumes = restorableVolumes;
        this.restoreProgress = restoreProgress;
        this.restoredPvNames = pvNames(planned, Action.CREATE);
        this.omittedPvNames = pvNames(planned, Action.OMIT);
    }

    private static Set<String> pvNames(List<PlannedAction> planned, Action action) {
        return planned.stream()
                .filter(each ->
                        each.action() == action && each.targetPath().resource().equals(PVS_RESOURCE))
                .map(each -> each.targetPath().name())
                .collect(Collectors.toSet());
    }

    /**
     * Sets the volume and the data source of a PVC that is about to be created.
     *
     * @param backup the PVC as it was backed up
     * @return how it differs from the backup; empty if it does not
     */
    String preparePvc(PlannedAction planned, JsonNode backup, ObjectNode pvc) {
        String name = backup.at(VOLUME_NAME_POINTER).asText();
        boolean otherClass = planned.migrationChanges().storageClassChanged();
        if (otherClass && restorableVolumes.hasSnapshot(planned.sourcePath())) {
            restoreProgress.warn(
                    planned.targetPath(),
                    "is restored from a volume snapshot, and stays pending unless StorageClass %s has the same CSI driver"
                            .formatted(StorageClassMapping.storageClassOf(backup)));
        }
        if (name.isEmpty() || restorableVolumes.hasSnapshot(planned.sourcePath())) {
            restorableVolumes.markAwaitingData(planned, pvc);
            if (restorableVolumes.hasSnapshot(planned.sourcePath())) {
                findUnclaimedVolume(pvc).ifPresent(other -> {
                    throw new BackupException(
                            "SnapshotFailed",
                            "Kubernetes would bind the unclaimed PV %s instead of restoring the snapshot: reserve or delete that PV, or use %s"
                                    .formatted(other, advice.nameOf(Advice.Setting.STORAGE_CLASS_MAPPING)));
                });
            }
            return "";
        }
        JsonNode volume = getOrMissing(volumePath(name));
        if (otherClass
                && existsAndIsNotTerminating(volume)
                && !StorageClassMapping.storageClassOf(volume).equals(StorageClassMapping.storageClassOf(backup))) {
            return replaceVolume(planned, backup, pvc, "has another StorageClass", false);
        }
        boolean free = isUnclaimed(volume) && !planned.isNamespaceMapped();
        boolean released = isReleasedBy(planned.targetPath(), volume);
        boolean hasData = restorableVolumes.hasData(planned.sourcePath());
        if (released
                && (hasData || restorableVolumes.hasDump(planned.sourcePath()))
                && isDynamicallyProvisioned(volume)) {
            return replaceVolume(planned, backup, pvc, "keeps its current files", false);
        }
        if (!free && !released && !isReservedFor(planned.targetPath(), volume) && !restoredPvNames.contains(name)) {
            return replaceVolume(planned, backup, pvc, unavailableReason(volume), isUnclaimed(volume));
        }
        pvc.withObject("/spec").put("volumeName", name);
        if (hasData && (released || (free && isDynamicallyProvisioned(volume)))) {
            restoreProgress.warn(
                    planned.targetPath(),
                    "PV %s keeps its current files; to restore those of the backup, %s"
                            .formatted(name, advice.toOverwrite(DataPath.volumeOf(planned.sourcePath()))));
        } else {
            restorableVolumes.markAwaitingData(planned, pvc);
        }
        return "";
    }

    /**
     * @param originalPvUnclaimed whether the original's PV is unclaimed, so that the restored PVC could be bound to it
     */
    private String replaceVolume(
            PlannedAction planned, JsonNode backup, ObjectNode pvc, String blocker, boolean originalPvUnclaimed) {
        restorableVolumes.markAwaitingData(planned, pvc);
        String name = backup.at(VOLUME_NAME_POINTER).asText();
        String cause = "PV %s %s"
                .formatted(
                        name,
                        omittedPvNames.contains(name)
                                ? "is not restored without " + advice.nameOf(Advice.Setting.REUSED_PVS)
                                : blocker);
        boolean hasData = restorableVolumes.hasData(planned.sourcePath());
        JsonNode annotations = backup.at("/metadata/annotations");
        boolean provisioned = annotations.has("volume.kubernetes.io/storage-provisioner")
                || annotations.has("volume.beta.kubernetes.io/storage-provisioner");
        String className = StorageClassMapping.storageClassOf(backup);
        JsonNode storageClass = className.isEmpty()
                ? MissingNode.getInstance()
                : getOrMissing(new ObjectPath("storage.k8s.io", "v1", "storageclasses", null, className));
        boolean dynamic = storageClass.isMissingNode()
                ? provisioned
                : !storageClass.path("provisioner").asText().equals("kubernetes.io/no-provisioner");
        if (dynamic && storageClass.isMissingNode()) {
            restoreProgress.warn(planned.targetPath(), "its StorageClass %s was not found".formatted(className));
        }
        boolean pooled = annotations.has("pv.kubernetes.io/bound-by-controller") && !(dynamic && provisioned);
        if (hasData && pooled && !originalPvUnclaimed) {
            return "its files are restored into another volume of its class: " + cause;
        }
        Optional<String> other = dynamic ? findUnclaimedVolume(backup) : Optional.empty();
        if (dynamic && other.isEmpty()) {
            if (!hasData && !restorableVolumes.hasDump(planned.sourcePath())) {
                restoreProgress.warn(
                        planned.targetPath(),
                        "gets an empty volume: %s, and its files are not restored".formatted(cause));
            }
            return "gets a new volume: " + cause;
        }
        String awaited = name;
        if (planned.isNamespaceMapped()) {
            awaited += "-" + planned.targetPath().namespace();
        } else if (planned.migrationChanges().storageClassChanged() && !className.isEmpty()) {
            awaited += "-" + className;
        }
        pvc.withObject("/spec").put("volumeName", awaited);
        String detail = "stays pending until PV %s is available: %s%s"
                .formatted(
                        awaited,
                        cause,
                        other.map(", and the unclaimed PV %s may hold other data"::formatted)
                                .orElse(""));
        restoreProgress.warn(
                planned.targetPath(),
                "%s. To accept any PV of its class, restore the PVC anew, and remove spec.volumeName with %s"
                        .formatted(detail, advice.nameOf(Advice.Setting.PATCHES)));
        return detail;
    }

    /**
     * Binds a pending PVC to its former, retained PV, which still refers to the UID of the deleted PVC.
     *
     * @param created whether {@link #preparePvc} has reported what else the PVC is waiting for
     * @return a description of the change; empty if there was none
     */
    String rebind(PlannedAction planned, JsonNode backup, boolean created) {
        for (int attempt = 1; ; attempt++) {
            JsonNode pvc = getOrMissing(planned.targetPath());
            String name = pvc.at(VOLUME_NAME_POINTER).asText();
            if (name.isEmpty() || pvc.at("/status/phase").asText().equals("Bound")) {
                return "";
            }
            JsonNode volume = getOrMissing(volumePath(name));
            String uid = ClusterObjectClient.uid(pvc);
            if (isUnclaimed(volume)
                    || isReservedFor(planned.targetPath(), volume)
                    || volume.at(CLAIM_REF_POINTER).path("uid").asText().equals(uid)) {
                return "";
            }
            if (!isReleasedBy(planned.targetPath(), volume)
                    || !name.equals(backup.at(VOLUME_NAME_POINTER).asText())) {
                if (!created) {
                    restoreProgress.warn(
                            planned.targetPath(), "is pending: PV %s %s".formatted(name, unavailableReason(volume)));
                }
                return "";
            }
            ObjectNode patch = ObjectJson.newObject();
            patch.withObject("/metadata").set("resourceVersion", volume.at("/metadata/resourceVersion"));
            patch.withObject(CLAIM_REF_POINTER).put("uid", uid).putNull("resourceVersion");
            try {
                clusterObjects.mergePatch(volumePath(name), "", patch);
                return "bound to the Released PV %s again".formatted(name);
            } catch (KubernetesClientException e) {
                if (e.getCode() != ClusterObjectClient.HTTP_CONFLICT || attempt == MAX_ATTEMPTS) {
                    restoreProgress.warn(
                            planned.targetPath(),
                            "is pending until spec.claimRef.uid is removed from the Released PV %s: %s"
                                    .formatted(name, e.getMessage()));
                    return "";
                }
            }
        }
    }

    static boolean isBound(PersistentVolumeClaim pvc) {
        return pvc.getStatus() != null && "Bound".equals(pvc.getStatus().getPhase());
    }

    static boolean isDynamicallyProvisioned(JsonNode volume) {
        return volume.at("/metadata/annotations").has("pv.kubernetes.io/provisioned-by");
    }

    static boolean isRetained(JsonNode volume) {
        return volume.at("/spec/persistentVolumeReclaimPolicy").asText().equals("Retain");
    }

    /** Returns whether the PV's PVC was deleted. */
    static boolean isReleased(JsonNode volume) {
        return Set.of("Released", "Failed").contains(volume.at("/status/phase").asText());
    }

    static boolean isUnclaimed(JsonNode volume) {
        return existsAndIsNotTerminating(volume)
                && !volume.at(CLAIM_REF_POINTER).has("name");
    }

    private static boolean isReservedFor(ObjectPath pvc, JsonNode volume) {
        return refersTo(pvc, volume) && !volume.at(CLAIM_REF_POINTER).has("uid");
    }

    private static boolean isReleasedBy(ObjectPath pvc, JsonNode volume) {
        return refersTo(pvc, volume) && volume.at(CLAIM_REF_POINTER).has("uid") && isRetained(volume);
    }

    static boolean refersTo(ObjectPath pvc, JsonNode volume) {
        JsonNode reference = volume.at(CLAIM_REF_POINTER);
        return existsAndIsNotTerminating(volume)
                && reference.path("name").asText().equals(pvc.name())
                && reference.path("namespace").asText().equals(pvc.namespace());
    }

    private static boolean existsAndIsNotTerminating(JsonNode volume) {
        return !volume.isMissingNode() && !volume.path("metadata").has("deletionTimestamp");
    }

    private static String unavailableReason(JsonNode volume) {
        if (!existsAndIsNotTerminating(volume)) {
            return volume.isMissingNode() ? "was not found" : "is being deleted";
        }
        JsonNode reference = volume.at(CLAIM_REF_POINTER);
        return isUnclaimed(volume)
                ? "belongs to the original PVC"
                : "is %s, with a claimRef to %s/%s"
                        .formatted(
                                volume.at("/status/phase").asText(),
                                reference.path("namespace").asText(),
                                reference.path("name").asText());
    }

    /** Finds a PV that Kubernetes would bind to the PVC rather than provision one. */
    private synchronized Optional<String> findUnclaimedVolume(JsonNode pvc) {
        if (unclaimedVolumes == null) {
            unclaimedVolumes = listUnclaimed();
        }
        BigDecimal requested = storageBytes(pvc.at("/spec/resources/requests"));
        return unclaimedVolumes.stream()
                .filter(each -> each.storageClass()
                                .equals(pvc.at(STORAGE_CLASS_NAME_POINTER).asText())
                        && each.bytes().compareTo(requested) >= 0)
                .map(UnclaimedVolume::name)
                .findFirst();
    }

    private List<UnclaimedVolume> listUnclaimed() {
        List<UnclaimedVolume> unclaimed = new ArrayList<>();
        try (Spool spool = new Spool()) {
            clusterObjects.list(volumePath("any"), spool, (path, json) -> {
                JsonNode volume = ObjectJson.read(path.toString(), json);
                if (isUnclaimed(volume)) {
                    unclaimed.add(new UnclaimedVolume(
                            path.name(),
                            volume.at(STORAGE_CLASS_NAME_POINTER).asText(),
                            storageBytes(volume.at("/spec/capacity"))));
                }
            });
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_FORBIDDEN) {
                throw e;
            }
        }
        return unclaimed;
    }

    static BigDecimal storageBytes(JsonNode resources) {
        return new Quantity(resources.path("storage").asText("0")).getNumericalAmount();
    }

    /** Tolerates a denied request, because a CLI user may have permissions in only one namespace. */
    private JsonNode getOrMissing(ObjectPath path) {
        try {
            return clusterObjects.get(path).map(JsonNode.class::cast).orElse(MissingNode.getInstance());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_FORBIDDEN) {
                throw e;
            }
            return MissingNode.getInstance();
        }
    }

    private static ObjectPath volumePath(String name) {
        return new ObjectPath("", "v1", PVS_RESOURCE, null, name);
    }
}
