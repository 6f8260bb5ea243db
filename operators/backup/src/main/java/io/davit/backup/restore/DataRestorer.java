package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.TruncatedArchives;
import io.davit.backup.content.VolumeArchive;
import io.davit.backup.migration.Migration;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.RestoreProgress.Outcome;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.locations.FailureCause;
import io.davit.locations.command.AcknowledgedCommand;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.ResticTransfer;
import io.davit.locations.command.RunningCommand;
import io.davit.locations.command.Tar;
import io.davit.locations.command.VolumeFiles;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Restores the files of volumes and runs restore commands.
 *
 * <p>Data in use is overwritten only if the policy says so: by default, files are written only to PVCs that the restore
 * created, and commands run only in pods started since. Files are never written while a pod mounts the volume, and no
 * workload is restored onto a volume whose files are missing.
 */
final class DataRestorer {

    private static final Duration POD_WAIT_TIMEOUT = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final ExecPods execPods;
    private final DataMoverPlacement placement;
    private final SnapshotRestorer snapshotRestorer;
    private final String restoreUid;
    private final RunReader runReader;
    private final Map<String, Entry> dataEntriesByPath;
    private final RestoreFilter restoreFilter;
    private final RestoreProgress restoreProgress;
    private final RestoreTransferTracker transferTracker;
    private final Migration migration;
    private final boolean dryRun;

    /** Volumes whose restore failed and left them empty or incomplete. */
    private final List<DataPath> incompletePaths = new ArrayList<>();

    /** The first failure in each target namespace. */
    private final Map<String, DataPath> firstFailureByNamespace = new HashMap<>();

    private final Map<DataPath, FileSource> fileSourcesByPath = new HashMap<>();

    DataRestorer(
            KubernetesClient client,
            ClusterClient api,
            ExecPods execPods,
            DataMoverPlacement placement,
            String restoreUid,
            RunReader runReader,
            Map<String, Entry> dataEntriesByPath,
            RestoreFilter restoreFilter,
            RestoreProgress restoreProgress,
            RestoreTransferTracker transferTracker,
            Migration migration,
            boolean dryRun) {
        this.client = client;
        this.api = api;
        this.execPods = execPods;
        this.placement = placement;
        this.snapshotRestorer = new SnapshotRestorer(api);
        this.restoreUid = restoreUid;
        this.runReader = runReader;
        this.dataEntriesByPath = dataEntriesByPath;
        this.restoreFilter = restoreFilter;
        this.restoreProgress = restoreProgress;
        this.transferTracker = transferTracker;
        this.migration = migration;
        this.dryRun = dryRun;
    }

    /**
     * Returns the reason an object must not be written yet: its pods could start on a volume whose files are missing.
     *
     * @param content reads the object from the run
     */
    Optional<String> blockingReason(PlannedAction object, Supplier<JsonNode> content, List<DataPath> data) {
        String namespace = object.targetPath().namespace();
        if (namespace == null
                || !Set.of(Action.CREATE, Action.UPDATE, Action.RECREATE).contains(object.action())) {
            return Optional.empty();
        }
        if (object.sourcePath().resource().equals("persistentvolumeclaims")) {
            DataPath path = new DataPath(
                    DataPath.VOLUMES_KIND,
                    String.valueOf(object.sourcePath().namespace()),
                    object.sourcePath().name());
            return object.action() == Action.CREATE && data.contains(path) && !isSnapshot(path)
                    ? inUseReason(namespace, path.name(), dryRun ? Duration.ZERO : POD_WAIT_TIMEOUT)
                    : Optional.empty();
        }
        List<DataPath> nearby = incompletePaths.stream()
                .filter(path -> restoreFilter.targetNamespace(path.namespace()).equals(namespace))
                .toList();
        if (nearby.isEmpty()) {
            return Optional.empty();
        }
        JsonNode workload = content.get();
        return nearby.stream()
                .filter(path -> PvcReferences.mountsPvc(workload, path.name()))
                .findFirst()
                .map(path -> "it would start without the files of PVC %s: fix the failure of %s, then restore again"
                        .formatted(path.name(), path));
    }

    private Optional<String> inUseReason(String namespace, String pvc, Duration timeout) {
        return execPods.findBlockingPod(namespace, pvc, timeout)
                .map(pod ->
                        "pod %s/%s uses PVC %s, and must not run while its files are restored: stop it, such as with kubectl scale --replicas=0, then restore again"
                                .formatted(namespace, pod.getMetadata().getName(), pvc));
    }

    void restoreVolumes(List<DataPath> data, Restore restore) {
        Set<String> done = previouslyRestoredPaths(restore);
        // Snapshots come first, because a data mover waits for all volumes of its workload.
        for (DataPath path : data.stream()
                .sorted(Comparator.comparing(each -> !isSnapshot(each)))
                .toList()) {
            if (path.kind().equals(DataPath.VOLUMES_KIND)) {
                if (done.contains(path.toString())) {
                    restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
                } else {
                    restoreProgress.beginStep("restoring " + path);
                    incompletePaths.add(path);
                    runAndRecordFailure(path, () -> restoreVolume(path));
                }
                transferTracker.finish(path);
            }
        }
    }

    /** Waits for the PVCs whose snapshots another cluster took: its retention does not know that they need them. */
    void awaitCrossClusterSnapshotPvcs(List<DataPath> data) {
        for (DataPath path : data) {
            String namespace = restoreFilter.targetNamespace(path.namespace());
            if (!dryRun
                    && !incompletePaths.contains(path)
                    && isSnapshot(path)
                    && !snapshotRestorer.wasTakenInThisCluster(snapshotDescriptor(path), path.namespace())) {
                restoreProgress.beginStep(
                        "waiting until PVC %s/%s is provisioned from its snapshot".formatted(namespace, path.name()));
                runAndRecordFailure(path, () -> snapshotRestorer.awaitBound(namespace, path.name()));
            }
        }
    }

    /** Returns the data that an interrupted attempt already restored. Applications may have changed it since. */
    private static Set<String> previouslyRestoredPaths(Restore restore) {
        Restore.Status before = restore.getStatus();
        return before == null || before.changes() == null
                ? Set.of()
                : before.changes().stream()
                        .filter(change -> change.action().equals(Outcome.Restored.name()))
                        .map(Restore.Change::object)
                        .collect(Collectors.toSet());
    }

    void runRestoreCommands(List<DataPath> data, Restore restore) {
        Set<String> done = previouslyRestoredPaths(restore);
        String created = restore.getMetadata().getCreationTimestamp();
        Instant startTime = created == null ? Instant.now() : Instant.parse(created);
        for (DataPath path : data) {
            if (path.kind().equals(DataPath.COMMANDS_KIND)) {
                if (done.contains(path.toString())) {
                    restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
                } else {
                    restoreProgress.beginStep("restoring " + path);
                    runAndRecordFailure(path, () -> runRestoreCommand(path, startTime));
                }
                transferTracker.finish(path);
            }
        }
    }

    /** Returns data that could not be restored into a target namespace. */
    Optional<DataPath> findFirstFailedDataPath(String namespace) {
        return Optional.ofNullable(firstFailureByNamespace.get(namespace));
    }

    private void recordFailure(DataPath path, String cause) {
        firstFailureByNamespace.putIfAbsent(restoreFilter.targetNamespace(path.namespace()), path);
        restoreProgress.recordOutcome(path.toString(), Outcome.Failed, cause);
    }

    private interface RestoreStep {
        void run() throws IOException;
    }

    private void runAndRecordFailure(DataPath path, RestoreStep work) {
        try {
            Disruptions.retry(() -> {
                work.run();
                return path;
            });
        } catch (IOException | BackupException | KubernetesClientException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new BackupException("Interrupted", "interrupted while " + path + " was restored", e);
            }
            if (Disruptions.isDisruption(e)) {
                throw new BackupException(Disruptions.DISRUPTED_REASON, path + ": " + FailureCause.describe(e), e);
            }
            if (e instanceof BackupException denied && denied.reason().equals("NotAllowed")) {
                throw denied;
            }
            recordFailure(path, FailureCause.describe(e));
        }
    }

    private void restoreVolume(DataPath path) throws IOException {
        String namespace = restoreFilter.targetNamespace(path.namespace());
        PersistentVolumeClaim pvc = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(path.name())
                .get();
        if (pvc == null) {
            if (dryRun) {
                incompletePaths.remove(path);
                restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
            } else {
                recordFailure(path, "its PVC does not exist: create it, or include it in the restore");
            }
            return;
        }
        boolean awaits = isAwaitingFiles(pvc);
        if (!awaits) {
            incompletePaths.remove(path);
            if (restoreUid.equals(
                    pvc.getMetadata().getAnnotations().get(ServerPopulatedFields.RESTORED_BY_ANNOTATION))) {
                restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
                return;
            }
        }
        boolean replace = restoreFilter.dataConflictPolicy(path.kind()) == ConflictPolicy.Recreate;
        if (!awaits && !replace) {
            restoreProgress.recordOutcome(
                    path.toString(),
                    Outcome.Skipped,
                    "the PVC already exists, so its files are unchanged: delete it first, or set conflictPolicies: "
                            + "{volumes: Recreate}");
            return;
        }
        List<String> warnings = List.of();
        if (!isSnapshot(path)) {
            requireUnused(pvc, dryRun ? Duration.ZERO : POD_WAIT_TIMEOUT);
            warnings = dryRun ? warnings : writeFiles(path, pvc, replace);
        } else if (!dryRun) {
            restoreSnapshot(path, pvc, awaits);
        }
        incompletePaths.remove(path);
        warnings.forEach(warning -> restoreProgress.warn(path + ": " + warning));
        restoreProgress.recordOutcome(path.toString(), Outcome.Restored, String.join("; ", warnings));
    }

    private void requireUnused(PersistentVolumeClaim pvc, Duration timeout) {
        inUseReason(pvc.getMetadata().getNamespace(), pvc.getMetadata().getName(), timeout)
                .ifPresent(message -> {
                    throw new BackupException("VolumeInUse", message);
                });
    }

    /**
     * Returns whether the PVC was created for the files of this run. If another run failed to fill it, pods may have
     * written to it since.
     */
    private boolean isAwaitingFiles(PersistentVolumeClaim pvc) {
        Map<String, String> annotations = pvc.getMetadata().getAnnotations();
        return annotations != null
                && runReader.run().id().name().equals(annotations.get(ServerPopulatedFields.AWAITS_FILES_ANNOTATION));
    }

    private void restoreSnapshot(DataPath path, PersistentVolumeClaim pvc, boolean empty) throws IOException {
        String namespace = pvc.getMetadata().getNamespace();
        JsonNode snapshot = snapshotDescriptor(path);
        if (!empty || pvc.getSpec().getDataSource() == null) {
            throw new IOException("a volume snapshot can be restored only into a new PVC: delete the PVC first");
        }
        if (!restoreFilter.namespaces().isEmpty()
                && !snapshotRestorer.wasTakenInThisCluster(snapshot, path.namespace())) {
            throw new IOException(
                    "its volume snapshot is not registered for namespace %s in this cluster: only a Restore without spec.namespaces can restore it"
                            .formatted(path.namespace()));
        }
        snapshotRestorer.restore(snapshot, pvc);
        markRestored(namespace, path.name(), null);
    }

    /** Writes the files and returns warnings about those that were not restored exactly. */
    private List<String> writeFiles(DataPath path, PersistentVolumeClaim pvc, boolean replace) throws IOException {
        String namespace = pvc.getMetadata().getNamespace();
        JsonNode descriptor = readDescriptor(path, JsonNode.class);
        String requested = descriptor.path("image").asText(DataMover.BUSYBOX_IMAGE);
        VolumeArchive archive = descriptor.has(VolumeArchive.DESCRIPTOR_FIELD)
                ? api.fromTree(descriptor.path(VolumeArchive.DESCRIPTOR_FIELD), VolumeArchive.class)
                : new VolumeArchive(Tar.OTHER, requested, null, List.of());
        String image = execPods.dataMover().imageFor(requested, archive.image());
        if (!image.equals(execPods.dataMover().image())) {
            image = migration.mapImage(image);
        }
        FileSource source = getFileSource(path);
        if (replace) {
            source.requireIntact();
        }
        List<String> warnings = new ArrayList<>();
        archive.warnings().forEach(warning -> warnings.add("in the backup, " + warning));
        Pod desired = HelperPodSpecs.buildVolumePod(namespace, image, path.name(), false, null);
        execPods.deleteLeftoverPods(namespace);
        placement.applyConstraints(desired.getSpec(), path, pvc);
        HelperPod mover = pvc.getSpec().getVolumeName() == null
                ? execPods.startFirstVolumeConsumer(desired, archive.user(), POD_WAIT_TIMEOUT)
                : execPods.start(desired, archive.user(), POD_WAIT_TIMEOUT);
        try (VolumeFiles files = new VolumeFiles(client, mover)) {
            Tar tar = files.detectTar();
            if (source instanceof FileSource.Archive && archive.tar() == Tar.GNU && tar != Tar.GNU) {
                throw new IOException(
                        "GNU tar wrote the archive, and image %s has another tar, which would corrupt sparse files: use Davit's data mover image"
                                .formatted(image));
            }
            requireUnused(pvc, POD_WAIT_TIMEOUT);
            if (replace) {
                markAwaitingFiles(namespace, path.name());
                if (!incompletePaths.contains(path)) {
                    incompletePaths.add(path);
                }
                files.deleteAll();
            }
            warnings.addAll(source.writeTo(files, tar));
            // A controller or a user may have created a pod in the meantime.
            requireUnused(pvc, POD_WAIT_TIMEOUT);
        }
        markRestored(namespace, path.name(), mover.nodeName());
        return warnings;
    }

    private FileSource getFileSource(DataPath path) throws IOException {
        Optional<StoredVolume> stored = path.findStoredVolume(runReader.run());
        if (stored.isPresent()) {
            return fileSourcesByPath.computeIfAbsent(
                    path,
                    _ -> new FileSource.Snapshot(
                            runReader,
                            stored.get(),
                            new ResticTransfer(execPods.dataMover()),
                            transferTracker.newOffsetTracker()));
        }
        Entry data = requireEntry(path.dataPath());
        return new FileSource.Archive(
                runReader, data, TruncatedArchives.isTruncated(runReader, data), transferTracker.newOffsetTracker());
    }

    private void markAwaitingFiles(String namespace, String pvc) {
        annotatePvc(
                namespace,
                pvc,
                ObjectJson.newObject()
                        .put(
                                ServerPopulatedFields.AWAITS_FILES_ANNOTATION,
                                runReader.run().id().name()));
    }

    private void markRestored(String namespace, String pvc, @Nullable String node) {
        annotatePvc(
                namespace,
                pvc,
                ObjectJson.newObject()
                        .putNull(ServerPopulatedFields.AWAITS_FILES_ANNOTATION)
                        .put(ServerPopulatedFields.RESTORED_BY_ANNOTATION, restoreUid)
                        .put(ServerPopulatedFields.RESTORED_ON_NODE_ANNOTATION, node));
    }

    private void annotatePvc(String namespace, String pvc, ObjectNode annotations) {
        ObjectNode patch = ObjectJson.newObject();
        patch.withObject("/metadata").set("annotations", annotations);
        api.send(
                "PATCH",
                new ObjectPath("", "v1", VolumeBinding.PVCS_RESOURCE, namespace, pvc).url(),
                "application/merge-patch+json",
                patch);
    }

    /** Returns the size of the volume's snapshot; empty if its files were backed up. */
    Optional<Quantity> snapshotSize(DataPath path) {
        return isSnapshot(path)
                ? Optional.of(snapshotRestorer.restoreSize(snapshotDescriptor(path)))
                : Optional.empty();
    }

    private boolean isSnapshot(DataPath path) {
        return !snapshotDescriptor(path).isMissingNode();
    }

    private JsonNode snapshotDescriptor(DataPath path) {
        return readDescriptor(path, JsonNode.class).path("snapshot");
    }

    private void runRestoreCommand(DataPath path, Instant startTime) throws IOException {
        Command descriptor = readDescriptor(path, Command.class);
        String namespace = restoreFilter.targetNamespace(path.namespace());
        List<String> command = descriptor.restore();
        if (command == null || command.isEmpty()) {
            restoreProgress.recordOutcome(path.toString(), Outcome.Skipped, "its Backup has no restore command");
            return;
        }
        ConflictPolicy policy = restoreFilter.dataConflictPolicy(path.kind());
        boolean overwrite = policy == ConflictPolicy.Update || policy == ConflictPolicy.Recreate;
        if (descriptor.podSelector() == null && !overwrite) {
            recordSkippedCommand(path, "live data would be overwritten");
        } else if (dryRun) {
            restoreProgress.recordOutcome(
                    path.toString(), Outcome.Restored, overwrite ? "" : "only if its pod is created after the Restore");
        } else if (descriptor.podSelector() != null) {
            Pod pod = execPods.awaitReadyPod(namespace, descriptor.podSelector(), POD_WAIT_TIMEOUT);
            if (!overwrite
                    && Instant.parse(pod.getMetadata().getCreationTimestamp()).isBefore(startTime)) {
                recordSkippedCommand(path, "its pod existed before the restore");
                return;
            }
            streamToCommand(ExecPods.resolveContainer(pod, descriptor.container()), command, path);
            restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
        } else {
            Pod desired = HelperPodSpecs.buildIdlePod(
                    namespace,
                    migration.mapImage(Objects.requireNonNull(descriptor.image())),
                    Objects.requireNonNullElse(descriptor.env(), List.of()));
            try (HelperPod pod = execPods.start(desired, PodUser.NOBODY, POD_WAIT_TIMEOUT)) {
                streamToCommand(pod.container(), command, path);
            }
            restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
        }
    }

    private void recordSkippedCommand(DataPath path, String reason) {
        restoreProgress.recordOutcome(
                path.toString(),
                Outcome.Skipped,
                reason + ": to restore it anyway, set conflictPolicies: {commands: Update}");
    }

    private <T> T readDescriptor(DataPath path, Class<T> type) {
        Entry entry = requireEntry(path.descriptorPath());
        return api.fromTree(ObjectJson.read(entry.path(), runReader.read(entry)), type);
    }

    private Entry requireEntry(String path) {
        Entry entry = dataEntriesByPath.get(path);
        if (entry == null) {
            throw new BackupException("Missing", "the run has no " + path);
        }
        return entry;
    }

    private void streamToCommand(PodContainer container, List<String> command, DataPath path) throws IOException {
        boolean hasShell = AcknowledgedCommand.isSupported(client, container);
        if (!hasShell) {
            restoreProgress.warn("%s: %s has no sh, so the input may be truncated; use an image with a shell"
                    .formatted(path, container));
        }
        try (InputStream data = transferTracker.countingStream(runReader.open(requireEntry(path.dataPath())));
                RunningCommand running = hasShell
                        ? AcknowledgedCommand.startWithInput(client, container, command)
                        : RunningCommand.start(client, container, command, true)) {
            running.sendInput(data);
        }
    }
}
