package io.davit.backup.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The volume data available for the PVCs of a restore.
 *
 * @param pvcsWithData the PVCs whose files or snapshots are restored, as {@code namespace/name} in the backup
 * @param pvcsWithDump the PVCs whose data a restored dump covers
 * @param snapshotSizes the PVCs that are created from a snapshot, with its size
 * @param runName the name of the run
 * @param restoreId unique to each restore, so that restores do not share VolumeSnapshots
 */
record RestorableVolumes(
        Set<String> pvcsWithData,
        Set<String> pvcsWithDump,
        Map<String, Quantity> snapshotSizes,
        String runName,
        String restoreId) {

    static RestorableVolumes of(
            List<DataPath> data,
            Databases databases,
            Function<DataPath, Optional<Quantity>> snapshotSize,
            String runName,
            String restore) {
        Set<String> withData = new HashSet<>();
        Map<String, Quantity> withSnapshot = new HashMap<>();
        for (DataPath path : data) {
            if (path.kind().equals(DataPath.VOLUMES_KIND)) {
                String pvc = path.namespace() + "/" + path.name();
                withData.add(pvc);
                snapshotSize.apply(path).ifPresent(size -> withSnapshot.put(pvc, size));
            }
        }
        Set<String> withDump = data.stream()
                .flatMap(path -> databases.find(path).stream())
                .filter(Database::isRestorable)
                .flatMap(database -> database.coveredVolumes().stream())
                .map(DataPath::qualifiedName)
                .collect(Collectors.toSet());
        return new RestorableVolumes(withData, withDump, withSnapshot, runName, restore);
    }

    boolean hasData(ObjectPath pvc) {
        return pvcsWithData.contains(pvc.namespace() + "/" + pvc.name());
    }

    boolean hasSnapshot(ObjectPath pvc) {
        return snapshotSizes.containsKey(pvc.namespace() + "/" + pvc.name());
    }

    boolean hasDump(ObjectPath pvc) {
        return pvcsWithDump.contains(pvc.namespace() + "/" + pvc.name());
    }

    /** Marks a new PVC as awaiting its data. */
    void markAwaitingData(PlannedAction planned, ObjectNode pvc) {
        if (hasData(planned.sourcePath())) {
            pvc.withObject("/metadata")
                    .withObject("/annotations")
                    .put(ServerPopulatedFields.AWAITS_FILES_ANNOTATION, runName)
                    .put(ServerPopulatedFields.UNINSPECTED_ANNOTATION, "true");
        }
        Quantity size = snapshotSizes.get(
                planned.sourcePath().namespace() + "/" + planned.sourcePath().name());
        if (size != null) {
            SnapshotRestorer.ensureMinStorageRequest(pvc, size);
            pvc.withObject("/spec")
                    .putObject("dataSource")
                    .put("apiGroup", VolumeSnapshots.GROUP)
                    .put("kind", "VolumeSnapshot")
                    .put("name", snapshotName(planned.targetPath()));
        }
    }

    /** Returns the name of the VolumeSnapshot, and of its content, that a PVC is created from. */
    private String snapshotName(ObjectPath pvc) {
        return SnapshotRestorer.SNAPSHOT_NAME_PREFIX
                + UUID.nameUUIDFromBytes((restoreId + "/" + pvc).getBytes(StandardCharsets.UTF_8));
    }
}
