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

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final ExecPods pods;
    private final DataMoverPlacement placement;
    private final SnapshotRestorer snapshots;
    private final String uid;
    private final RunReader run;
    private final Map<String, Entry> entries;
    private final RestoreFilter restoreFilter;
    private final RestoreProgress restoreProgress;
    private final RestoreTransfer transfer;
    private final Migration migration;
    private final boolean dryRun;

    /** Volumes whose restore failed and left them empty or incomplete. */
    private final List<DataPath> incompletePaths = new ArrayList<>();

    /** The first failure in each target namespace. */
    private final Map<String, DataPath> failures = new HashMap<>();

    private final Map<DataPath, FileSource> sources = new HashMap<>();

    DataRestorer(
            KubernetesClient client,
            ClusterClient api,
            ExecPods pods,
            DataMoverPlacement placement,
            String uid,
            RunReader run,
            Map<String, Entry> entries,
            RestoreFilter restoreFilter,
            RestoreProgress restoreProgress,
            RestoreTransfer transfer,
            Migration migration,
            boolean dryRun) {
        this.client = client;
        this.api = api;
        this.pods = pods;
        this.placement = placement;
        this.snapshots = new SnapshotRestorer(api);
        this.uid = uid;
        this.run = run;
        this.entries = entries;
        this.restoreFilter = restoreFilter;
        this.restoreProgress = restoreProgress;
        this.transfer = transfer;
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
                    DataPath.VOLUMES,
                    String.valueOf(object.sourcePath().namespace()),
                    object.sourcePath().name());
            return object.action() == Action.CREATE && data.contains(path) && !isSnapshot(path)
                    ? inUseReason(namespace, path.name(), dryRun ? Duration.ZERO : TIMEOUT)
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
                .filter(path -> PvcReferences.mounts(workload, path.name()))
                .findFirst()
                .map(path -> "it would start without the files of PVC %s: fix the failure of %s, then restore again"
                        .formatted(path.name(), path));
    }

    private Optional<String> inUseReason(String namespace, String claim, Duration timeout) {
        return pods.findBlockingPod(namespace, claim, timeout)
                .map(pod ->
                        "pod %s/%s uses PVC %s, and must not run while its files are restored: stop it, such as with kubectl scale --replicas=0, then restore again"
                                .formatted(namespace, pod.getMetadata().getName(), claim));
    }

    void restoreVolumes(List<DataPath> data, Restore restore) {
        Set<String> done = alreadyRestored(restore);
        // Snapshots come first, because a data mover waits for all volumes of its workload.
        for (DataPath path : data.stream()
                .sorted(Comparator.comparing(each -> !isSnapshot(each)))
                .toList()) {
            if (path.kind().equals(DataPath.VOLUMES)) {
                if (done.contains(path.toString())) {
                    restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
                } else {
                    restoreProgress.beginStep("restoring " + path);
                    incompletePaths.add(path);
                    attempt(path, () -> restoreVolume(path));
                }
                transfer.finish(path);
            }
        }
    }

    /** Waits for the PVCs whose snapshots another cluster took: its retention does not know that they need them. */
    void awaitForeignSnapshots(List<DataPath> data) {
        for (DataPath path : data) {
            String namespace = restoreFilter.targetNamespace(path.namespace());
            if (!dryRun
                    && !incompletePaths.contains(path)
                    && isSnapshot(path)
                    && !snapshots.isRegistered(snapshotDescriptor(path), path.namespace())) {
                restoreProgress.beginStep(
                        "waiting until PVC %s/%s is provisioned from its snapshot".formatted(namespace, path.name()));
                attempt(path, () -> snapshots.awaitBound(namespace, path.name()));
            }
        }
    }

    /** Returns the data that an interrupted attempt already restored. Applications may have changed it since. */
    private static Set<String> alreadyRestored(Restore restore) {
        Restore.Status before = restore.getStatus();
        return before == null || before.changes() == null
                ? Set.of()
                : before.changes().stream()
                        .filter(change -> change.action().equals(Outcome.Restored.name()))
                        .map(Restore.Change::object)
                        .collect(Collectors.toSet());
    }

    void restoreCommands(List<DataPath> data, Restore restore) {
        Set<String> done = alreadyRestored(restore);
        String created = restore.getMetadata().getCreationTimestamp();
        Instant startTime = created == null ? Instant.now() : Instant.parse(created);
        for (DataPath path : data) {
            if (path.kind().equals(DataPath.COMMANDS)) {
                if (done.contains(path.toString())) {
                    restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
                } else {
                    restoreProgress.beginStep("restoring " + path);
                    attempt(path, () -> restoreCommand(path, startTime));
                }
                transfer.finish(path);
            }
        }
    }

    /** Returns data that could not be restored into a target namespace. */
    Optional<DataPath> findFailedData(String namespace) {
        return Optional.ofNullable(failures.get(namespace));
    }

    private void fail(DataPath path, String cause) {
        failures.putIfAbsent(restoreFilter.targetNamespace(path.namespace()), path);
        restoreProgress.recordOutcome(path.toString(), Outcome.Failed, cause);
    }

    private interface Work {
        void run() throws IOException;
    }

    private void attempt(DataPath path, Work work) {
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
                throw new BackupException(Disruptions.REASON, path + ": " + FailureCause.describe(e), e);
            }
            if (e instanceof BackupException denied && denied.reason().equals("NotAllowed")) {
                throw denied;
            }
            fail(path, FailureCause.describe(e));
        }
    }

    private void restoreVolume(DataPath path) throws IOException {
        String namespace = restoreFilter.targetNamespace(path.namespace());
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(path.name())
                .get();
        if (claim == null) {
            if (dryRun) {
                incompletePaths.remove(path);
                restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
            } else {
                fail(path, "its PVC does not exist: create it, or include it in the restore");
            }
            return;
        }
        boolean awaits = isAwaitingFiles(claim);
        if (!awaits) {
            incompletePaths.remove(path);
            if (uid.equals(claim.getMetadata().getAnnotations().get(ServerPopulatedFields.RESTORED_BY_ANNOTATION))) {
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
            requireUnused(claim, dryRun ? Duration.ZERO : TIMEOUT);
            warnings = dryRun ? warnings : writeFiles(path, claim, replace);
        } else if (!dryRun) {
            restoreSnapshot(path, claim, awaits);
        }
        incompletePaths.remove(path);
        warnings.forEach(warning -> restoreProgress.warn(path + ": " + warning));
        restoreProgress.recordOutcome(path.toString(), Outcome.Restored, String.join("; ", warnings));
    }

    private void requireUnused(PersistentVolumeClaim claim, Duration timeout) {
        inUseReason(claim.getMetadata().getNamespace(), claim.getMetadata().getName(), timeout)
                .ifPresent(message -> {
                    throw new BackupException("VolumeInUse", message);
                });
    }

    /**
     * Returns whether the PVC was created for the files of this run. If another run failed to fill it, pods may have
     * written to it since.
     */
    private boolean isAwaitingFiles(PersistentVolumeClaim claim) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        return annotations != null
                && run.run().id().name().equals(annotations.get(ServerPopulatedFields.AWAITS_FILES_ANNOTATION));
    }

    private void restoreSnapshot(DataPath path, PersistentVolumeClaim claim, boolean empty) throws IOException {
        String namespace = claim.getMetadata().getNamespace();
        JsonNode snapshot = snapshotDescriptor(path);
        if (!empty || claim.getSpec().getDataSource() == null) {
            throw new IOException("a volume snapshot can be restored only into a new PVC: delete the PVC first");
        }
        if (!restoreFilter.namespaces().isEmpty() && !snapshots.isRegistered(snapshot, path.namespace())) {
            throw new IOException(
                    "its volume snapshot is not registered for namespace %s in this cluster: only a Restore without spec.namespaces can restore it"
                            .formatted(path.namespace()));
        }
        snapshots.restore(snapshot, claim);
        markRestored(namespace, path.name(), null);
    }

    /** Writes the files and returns warnings about those that were not restored exactly. */
    private List<String> writeFiles(DataPath path, PersistentVolumeClaim claim, boolean replace) throws IOException {
        String namespace = claim.getMetadata().getNamespace();
        JsonNode descriptor = readDescriptor(path, JsonNode.class);
        String requested = descriptor.path("image").asText(DataMover.BUSYBOX_IMAGE);
        VolumeArchive archive = descriptor.has(VolumeArchive.FIELD)
                ? api.fromTree(descriptor.path(VolumeArchive.FIELD), VolumeArchive.class)
                : new VolumeArchive(Tar.OTHER, requested, null, List.of());
        String image = pods.mover().imageFor(requested, archive.image());
        if (!image.equals(pods.mover().image())) {
            image = migration.mapImage(image);
        }
        FileSource source = fileSource(path);
        if (replace) {
            source.requireIntact();
        }
        List<String> warnings = new ArrayList<>();
        archive.warnings().forEach(warning -> warnings.add("in the backup, " + warning));
        Pod desired = HelperPodSpecs.withVolume(namespace, image, path.name(), false, null);
        pods.deleteLeftovers(namespace);
        placement.applyConstraints(desired.getSpec(), path, claim);
        HelperPod mover = claim.getSpec().getVolumeName() == null
                ? pods.startFirstConsumer(desired, archive.user(), TIMEOUT)
                : pods.start(desired, archive.user(), TIMEOUT);
        try (VolumeFiles files = new VolumeFiles(client, mover)) {
            Tar tar = files.detectTar();
            if (source instanceof FileSource.Archive && archive.tar() == Tar.GNU && tar != Tar.GNU) {
                throw new IOException(
                        "GNU tar wrote the archive, and image %s has another tar, which would corrupt sparse files: use Davit's data mover image"
                                .formatted(image));
            }
            requireUnused(claim, TIMEOUT);
            if (replace) {
                markAwaitingFiles(namespace, path.name());
                if (!incompletePaths.contains(path)) {
                    incompletePaths.add(path);
                }
                files.deleteAll();
            }
            warnings.addAll(source.writeTo(files, tar));
            // A controller or a user may have created a pod in the meantime.
            requireUnused(claim, TIMEOUT);
        }
        markRestored(namespace, path.name(), mover.nodeName());
        return warnings;
    }

    private FileSource fileSource(DataPath path) throws IOException {
        Optional<StoredVolume> stored = path.findStoredVolume(run.run());
        if (stored.isPresent()) {
            return sources.computeIfAbsent(
                    path,
                    _ -> new FileSource.Snapshot(
                            run, stored.get(), new ResticTransfer(pods.mover()), transfer.newPosition()));
        }
        Entry data = entry(path.dataPath());
        return new FileSource.Archive(run, data, TruncatedArchives.isTruncated(run, data), transfer.newPosition());
    }

    private void markAwaitingFiles(String namespace, String claim) {
        annotate(
                namespace,
                claim,
                ObjectJson.newObject()
                        .put(
                                ServerPopulatedFields.AWAITS_FILES_ANNOTATION,
                                run.run().id().name()));
    }

    private void markRestored(String namespace, String claim, @Nullable String node) {
        annotate(
                namespace,
                claim,
                ObjectJson.newObject()
                        .putNull(ServerPopulatedFields.AWAITS_FILES_ANNOTATION)
                        .put(ServerPopulatedFields.RESTORED_BY_ANNOTATION, uid)
                        .put(ServerPopulatedFields.RESTORED_ON_ANNOTATION, node));
    }

    private void annotate(String namespace, String claim, ObjectNode annotations) {
        ObjectNode patch = ObjectJson.newObject();
        patch.withObject("/metadata").set("annotations", annotations);
        api.send(
                "PATCH",
                new ObjectPath("", "v1", VolumeBinding.PVCS, namespace, claim).url(),
                "application/merge-patch+json",
                patch);
    }

    /** Returns the size of the volume's snapshot; empty if its files were backed up. */
    Optional<Quantity> snapshotSize(DataPath path) {
        return isSnapshot(path) ? Optional.of(snapshots.restoreSize(snapshotDescriptor(path))) : Optional.empty();
    }

    private boolean isSnapshot(DataPath path) {
        return !snapshotDescriptor(path).isMissingNode();
    }

    private JsonNode snapshotDescriptor(DataPath path) {
        return readDescriptor(path, JsonNode.class).path("snapshot");
    }

    private void restoreCommand(DataPath path, Instant startTime) throws IOException {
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
            skip(path, "live data would be overwritten");
        } else if (dryRun) {
            restoreProgress.recordOutcome(
                    path.toString(), Outcome.Restored, overwrite ? "" : "only if its pod is created after the Restore");
        } else if (descriptor.podSelector() != null) {
            Pod pod = pods.awaitReadyPod(namespace, descriptor.podSelector(), TIMEOUT);
            if (!overwrite
                    && Instant.parse(pod.getMetadata().getCreationTimestamp()).isBefore(startTime)) {
                skip(path, "its pod existed before the restore");
                return;
            }
            streamToCommand(ExecPods.resolveContainer(pod, descriptor.container()), command, path);
            restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
        } else {
            Pod desired = HelperPodSpecs.withImage(
                    namespace,
                    migration.mapImage(Objects.requireNonNull(descriptor.image())),
                    Objects.requireNonNullElse(descriptor.env(), List.of()));
            try (HelperPod pod = pods.start(desired, PodUser.NOBODY, TIMEOUT)) {
                streamToCommand(pod.container(), command, path);
            }
            restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
        }
    }

    private void skip(DataPath path, String reason) {
        restoreProgress.recordOutcome(
                path.toString(),
                Outcome.Skipped,
                reason + ": to restore it anyway, set conflictPolicies: {commands: Update}");
    }

    private <T> T readDescriptor(DataPath path, Class<T> type) {
        Entry entry = entry(path.descriptorPath());
        return api.fromTree(ObjectJson.read(entry.path(), run.read(entry)), type);
    }

    private Entry entry(String path) {
        Entry entry = entries.get(path);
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
        try (InputStream data = transfer.countingStream(run.open(entry(path.dataPath())));
                RunningCommand running = hasShell
                        ? AcknowledgedCommand.startWithInput(client, container, command)
                        : RunningCommand.start(client, container, command, true)) {
            running.sendInput(data);
        }
    }
}
