package io.davit.backup.drill;

import io.davit.backup.capture.TemporaryVolumes;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.backup.restore.RunContents;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the PVCs of a drill. They take only the size, class and access modes of the originals, so none can refer to an existing volume. */
final class DrillVolumes {

    private static final String STORAGE = "storage";

    private final ClusterClient api;
    private final RunReader run;
    private final ScratchNamespace scratch;
    private final Map<String, String> classMapping;
    private final TemporaryVolumes temporaryVolumes;

    DrillVolumes(ClusterClient api, RunReader run, ScratchNamespace scratch, Map<String, String> classMapping) {
        this.api = api;
        this.run = run;
        this.scratch = scratch;
        this.classMapping = classMapping;
        this.temporaryVolumes = new TemporaryVolumes(api);
    }

    /** Creates none unless all can be drilled. */
    void create(List<DataPath> volumes) {
        Set<String> taken = Stream.concat(
                        api.list(PersistentVolumeClaim.class, scratch.name())
                                .map(pvc -> pvc.getMetadata().getName()),
                        api.list(PersistentVolume.class, null)
                                .flatMap(volume ->
                                        Stream.ofNullable(volume.getSpec().getClaimRef()))
                                .filter(claim -> scratch.name().equals(claim.getNamespace()) && claim.getUid() == null)
                                .map(ObjectReference::getName))
                .collect(Collectors.toSet());
        List<PersistentVolumeClaim> claims = new ArrayList<>();
        for (DataPath volume : volumes) {
            if (taken.contains(volume.name())) {
                throw notPossible(
                        volume, "the scratch namespace already has this PVC, or a PV is reserved for it. Delete that");
            }
            claims.add(newClaim(volume));
        }
        claims.forEach(api::create);
    }

    private PersistentVolumeClaim newClaim(DataPath volume) {
        long bytes = RunContents.fileBytes(run, volume)
                .orElseThrow(() -> notPossible(volume, "its data is only in a CSI snapshot. Use another method"));
        PersistentVolumeClaimSpec original = RunContents.objects(run, PersistentVolumeClaim.class, volume.namespace())
                .filter(pvc -> pvc.getMetadata().getName().equals(volume.name()))
                .findFirst()
                .or(() -> api.get(PersistentVolumeClaim.class, volume.namespace(), volume.name()))
                .orElseThrow(
                        () -> notPossible(volume, "neither the run nor the cluster has its PVC. Back up its namespace"))
                .getSpec();
        String originalClass = Objects.requireNonNullElse(original.getStorageClassName(), "");
        String className = classMapping.getOrDefault(originalClass, originalClass);
        (className.isEmpty() ? Optional.of("it has no StorageClass") : temporaryVolumes.findObstacle(className))
                .ifPresent(obstacle -> {
                    throw notPossible(volume, obstacle + ". Set storageClassMapping");
                });
        // A share can hold more than its PVC requests.
        Quantity files = new Quantity(Math.ceilDiv(bytes + bytes / 10 + 1, 1 << 20) + "Mi");
        return new PersistentVolumeClaimBuilder()
                .withMetadata(scratch.metadata(volume.name())
                        .edit()
                        .addToLabels(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL, "true")
                        .build())
                .withNewSpec()
                .withStorageClassName(className)
                .withAccessModes(className.equals(originalClass) ? original.getAccessModes() : List.of("ReadWriteOnce"))
                .withNewResources()
                .addToRequests(
                        STORAGE,
                        Collections.max(
                                List.of(original.getResources().getRequests().getOrDefault(STORAGE, files), files)))
                .endResources()
                .endSpec()
                .build();
    }

    static BackupException notPossible(DataPath volume, String causeAndRemedy) {
        return new BackupException(
                "DrillNotPossible",
                "%s cannot be drilled: %s, or add it to excludedResources".formatted(volume, causeAndRemedy));
    }
}
