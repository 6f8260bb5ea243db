package io.davit.backup.drill;

import io.davit.backup.capture.TemporaryVolumes;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.backup.restore.RunContents;
import io.davit.crds.backup.Backup;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
    private static final String DEFAULT_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class";
    private static final List<String> READ_WRITE_ONCE = List.of("ReadWriteOnce");

    /** How much larger than its compressed dump a database is taken to be, if the dump covers no PVC. */
    private static final int DATABASE_SIZE_IN_DUMPS = 10;

    private static final long MIN_DATABASE_BYTES = 1L << 30;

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
        PersistentVolumeClaimSpec original = findOriginal(volume.namespace(), volume.name())
                .orElseThrow(() ->
                        notPossible(volume, "neither the run nor the cluster has its PVC. Back up its namespace"));
        String originalClass = classOf(original);
        String className = requireUsable(volume, classMapping.getOrDefault(originalClass, originalClass));
        // A share can hold more than its PVC requests.
        return newClaim(
                scratch.metadata(volume.name()),
                className,
                className.equals(originalClass) ? original.getAccessModes() : READ_WRITE_ONCE,
                Collections.max(List.of(capacityOf(original), capacityFor(bytes))));
    }

    /** Creates a PVC for these dumps and the databases that they were taken from, and returns its name. */
    String createForDumps(List<DataPath> dumps, long bytes) {
        Map<DataPath, Backup.Command> commands = RunContents.dumps(run);
        List<PersistentVolumeClaimSpec> covered = dumps.stream()
                .flatMap(dump -> Stream.ofNullable(
                                Objects.requireNonNull(commands.get(dump)).claimNames())
                        .flatMap(List::stream)
                        .flatMap(name -> findOriginal(dump.namespace(), name).stream()))
                .toList();
        String originalClass = covered.stream()
                .map(DrillVolumes::classOf)
                .findFirst()
                .or(this::findDefaultClass)
                .orElse("");
        long databases = covered.isEmpty()
                ? Math.max(bytes * DATABASE_SIZE_IN_DUMPS, MIN_DATABASE_BYTES)
                : covered.stream()
                        .mapToLong(
                                claim -> capacityOf(claim).getNumericalAmount().longValue())
                        .sum();
        PersistentVolumeClaim claim = newClaim(
                scratch.metadata("")
                        .edit()
                        .withName(null)
                        .withGenerateName("drill-dumps-")
                        .build(),
                requireUsable(dumps.getFirst(), classMapping.getOrDefault(originalClass, originalClass)),
                READ_WRITE_ONCE,
                capacityFor(databases + bytes));
        return api.create(claim).getMetadata().getName();
    }

    private Optional<PersistentVolumeClaimSpec> findOriginal(String namespace, String name) {
        return RunContents.objects(run, PersistentVolumeClaim.class, namespace)
                .filter(pvc -> pvc.getMetadata().getName().equals(name))
                .findFirst()
                .or(() -> api.get(PersistentVolumeClaim.class, namespace, name))
                .map(PersistentVolumeClaim::getSpec);
    }

    private Optional<String> findDefaultClass() {
        return api.list(StorageClass.class, null)
                .map(StorageClass::getMetadata)
                .filter(each -> "true".equals(each.getAnnotations().get(DEFAULT_CLASS_ANNOTATION)))
                .max(Comparator.comparing(ObjectMeta::getCreationTimestamp))
                .map(ObjectMeta::getName);
    }

    private String requireUsable(DataPath data, String className) {
        (className.isEmpty() ? Optional.of("it has no StorageClass") : temporaryVolumes.findObstacle(className))
                .ifPresent(obstacle -> {
                    throw notPossible(data, obstacle + ". Set storageClassMapping");
                });
        return className;
    }

    private static String classOf(PersistentVolumeClaimSpec claim) {
        return Objects.requireNonNullElse(claim.getStorageClassName(), "");
    }

    private static Quantity capacityOf(PersistentVolumeClaimSpec claim) {
        return claim.getResources().getRequests().getOrDefault(STORAGE, new Quantity("0"));
    }

    private static Quantity capacityFor(long bytes) {
        return new Quantity(Math.ceilDiv(bytes + bytes / 10 + 1, 1 << 20) + "Mi");
    }

    private static PersistentVolumeClaim newClaim(
            ObjectMeta metadata, String className, List<String> accessModes, Quantity capacity) {
        return new PersistentVolumeClaimBuilder()
                .withMetadata(metadata.edit()
                        .addToLabels(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL, "true")
                        .build())
                .withNewSpec()
                .withStorageClassName(className)
                .withAccessModes(accessModes)
                .withNewResources()
                .addToRequests(STORAGE, capacity)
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
