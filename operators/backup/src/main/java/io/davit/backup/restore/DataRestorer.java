package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.TruncatedArchives;
import io.davit.backup.content.VolumeArchive;
import io.davit.backup.migration.Migration;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.RestoreProgress.Outcome;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.locations.BackupException;
import io.davit.locations.CapacityException;
import io.davit.locations.Disruptions;
import io.davit.locations.FailureCause;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.ParallelTransfers;
import io.davit.locations.command.ResticTransfer;
import io.davit.locations.command.Tar;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores the files of volumes and runs restore commands.
 *
 * <p>Data in use is overwritten only if the policy says so: by default, files are written only to empty
 * volumes, and commands run only in new databases. Files are never written while a pod mounts the volume, and no
 * workload is restored while its files or its database's dump are missing.
 */
final class DataRestorer {

    private static final Duration POD_WAIT_TIMEOUT = Duration.ofMinutes(5);

    private final ClusterClient api;
    private final ExecPods execPods;
    private final RestoreMovers movers;
    private final VolumeMarks marks;
    private final VolumeFiller filler;
    private final SnapshotRestorer snapshotRestorer;
    private final DumpRestorer dumpRestorer;
    private final DumpMarks dumpMarks;
    private final RejectedWorkloads rejected;
    private final RestoreStages stages;
    private final Holds holds;
    private final Advice advice;
    private final ClusterObjectClient clusterObjects;
    private final Databases databases;

    /** The volumes and dumps to restore. */
    private final List<DataPath> data;

    private final Set<DataPath> deferredPaths;

    /** The data that an interrupted attempt already restored. Applications may have changed it since. */
    private final Set<String> previouslyRestored;

    private final RunReader runReader;
    private final Map<String, Entry> dataEntriesByPath;
    private final RestoreFilter restoreFilter;
    private final RestoreProgress restoreProgress;
    private final RestoreTransferTracker transferTracker;
    private final Migration migration;
    private final boolean dryRun;

    /** The volumes and dumps whose requested data is not there. */
    private final Set<DataPath> incompletePaths = new CopyOnWriteArraySet<>();

    /** The first failure in each target namespace. */
    private final Map<String, DataPath> firstFailureByNamespace = new ConcurrentHashMap<>();

    private final Map<DataPath, FileSource> fileSourcesByPath = new ConcurrentHashMap<>();

    DataRestorer(
            KubernetesClient client,
            ClusterClient api,
            ExecPods execPods,
            DataMoverPlacement placement,
            ClusterObjectClient clusterObjects,
            RestoreStages stages,
            ObjectPreparer objectPreparer,
            Restore restore,
            String restoreUid,
            List<DataPath> data,
            Databases databases,
            RunReader runReader,
            Map<String, Entry> dataEntriesByPath,
            RestoreFilter restoreFilter,
            RestoreProgress restoreProgress,
            RestoreTransferTracker transferTracker,
            Migration migration) {
        this.api = api;
        this.advice = Advice.of(restore);
        this.stages = stages;
        this.clusterObjects = clusterObjects;
        this.execPods = execPods;
        this.marks = new VolumeMarks(api, runReader.run().id(), restoreUid);
        this.movers = new RestoreMovers(client, execPods, placement, marks);
        this.filler = new VolumeFiller(execPods, movers, marks, runReader.run(), advice);
        this.snapshotRestorer = new SnapshotRestorer(api);

        this.runReader = runReader;
        this.dataEntriesByPath = dataEntriesByPath;
        this.restoreFilter = restoreFilter;
        this.restoreProgress = restoreProgress;
        this.transferTracker = transferTracker;
        this.migration = migration;
        this.dryRun = restore.getSpec().dryRun();
        this.rejected = new RejectedWorkloads(stages);
        this.holds = new Holds(stages, restoreFilter, objectPreparer);
        this.dumpMarks = new DumpMarks(api, restoreUid, restore.getMetadata().getUid() == null, restoreProgress::warn);
        this.data = data;
        this.databases = databases;
        this.previouslyRestored = previouslyRestoredPaths(restore);
        this.deferredPaths = Set.copyOf(restoreFilter.deferredData());
        this.incompletePaths.addAll(deferredPaths);
        deferredPaths.forEach(
                path -> firstFailureByNamespace.put(restoreFilter.targetNamespace(path.namespace()), path));
        this.dumpRestorer = new DumpRestorer(
                client,
                api,
                execPods,
                restore,
                marks,
                dumpMarks,
                rejected,
                () -> RunningClients.find(
                        clusterObjects,
                        stages.all().stream().map(PlannedAction::sourcePath).toList(),
                        databases,
                        restoreFilter),
                databases,
                restoreProgress);
    }

    /** Returns the reason an object must not be written yet: its pods would start without their data. */
    Optional<String> holdReason(PlannedAction object) {
        return holds.holdIfNeeded(object, incompletePaths);
    }

    /** Returns the reason a PVC cannot be created. */
    Optional<String> blockingReason(PlannedAction object) {
        if (object.action() != Action.CREATE || !object.sourcePath().resource().equals(VolumeBinding.PVCS_RESOURCE)) {
            return Optional.empty();
        }
        DataPath path = DataPath.volumeOf(object.sourcePath());
        if (incompletePaths.contains(path) && !deferredPaths.contains(path)) {
            return Optional.of("it would be empty: see the failure of " + path);
        }
        return data.contains(path) && !isSnapshot(path)
                ? inUseReason(
                        restoreFilter.targetNamespace(path.namespace()),
                        path.name(),
                        dryRun ? Duration.ZERO : POD_WAIT_TIMEOUT)
                : Optional.empty();
    }

    /** Records the latest attempt to restore an object, which a dump may depend on. */
    void recordAttempt(ObjectWriter.Result result) {
        rejected.record(result);
    }

    /** Records the dumps that new databases await, and takes over those that earlier restores have left. */
    void trackDumps() {
        for (Database database : databases.all()) {
            if (!data.contains(database.dump()) && !deferredPaths.contains(database.dump())) {
                honorUnselectedDump(database.dump());
            } else if (stages.creates(database)) {
                dumpRestorer.markAwaited(database);
            }
        }
        List<DataPath> own = databases.all().stream()
                .map(database -> restoreFilter.targetPath(database.dump()))
                .toList();
        stages.objects(RestoreStage.WORKLOADS).stream()
                .filter(PlannedAction::mayWrite)
                .flatMap(each -> Stream.ofNullable(each.targetPath().namespace()))
                .distinct()
                .flatMap(namespace -> dumpMarks.pendingIn(namespace).stream())
                .filter(dump -> !own.contains(dump))
                .forEach(holds::addForeignDump);
    }

    /** Only excluding a dump says that its clients may start without it. */
    private void honorUnselectedDump(DataPath dump) {
        DataPath target = restoreFilter.targetPath(dump);
        if (dumpMarks.find(target).filter(DumpMarks.Mark::isPending).isEmpty()) {
            return;
        }
        List<String> excluded = restoreFilter.resourceFilter().excluded();
        if (!excluded.contains(dump.toString()) && !excluded.contains(dump.kind())) {
            incompletePaths.add(dump);
            restoreProgress.warn(
                    "an earlier restore has left a database without %s: restore that, or go on without it with %s"
                            .formatted(dump, advice.toExclude(dump)));
        } else if (!dryRun) {
            dumpMarks.record(target, DumpMarks.State.Skipped);
            restoreProgress.warn(dump + " is excluded, so its database stays as an earlier restore has left it");
        }
    }

    /** Returns the dumps of a stage that are still to come, and whose databases have their volumes and workloads. */
    List<DataPath> startableDumps(RestoreStage stage) {
        return dataOf(stage).stream()
                .filter(dump -> !previouslyRestored.contains(dump.toString())
                        && databases.find(dump).orElseThrow().volumes().stream().noneMatch(incompletePaths::contains))
                .filter(dump -> rejected.find(databases.find(dump).orElseThrow())
                        .map(ObjectWriter.Result::retriable)
                        .orElse(true))
                .toList();
    }

    boolean hasData(RestoreStage stage) {
        return !dataOf(stage).isEmpty();
    }

    void restore(RestoreStage stage) {
        if (stage == RestoreStage.VOLUMES) {
            restoreVolumes(dataOf(stage));
        } else {
            dataOf(stage).forEach(this::restoreDump);
        }
    }

    private List<DataPath> dataOf(RestoreStage stage) {
        return data.stream()
                .filter(path -> RestoreStage.of(path, databases) == stage)
                .toList();
    }

    private Optional<String> inUseReason(String namespace, String pvc, Duration timeout) {
        return execPods.findBlockingPod(namespace, pvc, timeout)
                .map(pod -> VolumeFiller.inUse(pod, pvc).getMessage());
    }

    /** Fails a volume that the run lacks, unless its original PVC still exists. */
    void recordMissingVolume(DataPath path, String cause) {
        if (findPvc(path)
                        .filter(pvc -> filler.isOriginal(pvc)
                                && !pvc.isMarkedForDeletion()
                                && !VolumeMarks.isPartlyWritten(pvc))
                        .isEmpty()
                || restoreFilter.dataConflictPolicy(path) == ConflictPolicy.Recreate) {
            incompletePaths.add(path);
            recordFailure(
                    path,
                    "the run lacks its data (%s): restore another run, or accept that with %s"
                            .formatted(cause, advice.toExclude(path)));
        }
    }

    private void restoreVolumes(List<DataPath> volumes) {
        Map<String, Deque<DataPath>> groups = new LinkedHashMap<>();
        for (DataPath path : volumes) {
            if (previouslyRestored.contains(path.toString())) {
                restoreProgress.recordOutcome(path.toString(), Outcome.Restored, "");
                transferTracker.finish(path);
            } else if (dryRun || isSnapshot(path)) {
                // Snapshots come first, because a data mover waits for all volumes of its workload.
                restoreGroups(List.of(new ArrayDeque<>(List.of(path))));
            } else {
                groups.computeIfAbsent(movers.groupOf(path), _ -> new ArrayDeque<>())
                        .add(path);
            }
        }
        restoreGroups(List.copyOf(groups.values()));
    }

    /** Restores the groups in parallel, and the volumes of each in turn. */
    private void restoreGroups(List<Deque<DataPath>> groups) {
        groups.forEach(incompletePaths::addAll);
        ParallelTransfers.run(
                execPods.dataMover().parallelism(),
                groups,
                Comparator.comparing(group -> group.getFirst().toString()),
                this::restoreGroup,
                (group, failure) -> group.forEach(path -> {
                    recordFailure(path, FailureCause.describe(failure));
                    transferTracker.finish(path);
                }));
    }

    private void restoreGroup(Deque<DataPath> remaining) {
        while (!remaining.isEmpty()) {
            DataPath path = remaining.getFirst();
            restoreProgress.beginStep("restoring " + path);
            runAndRecordFailure(path, () -> restoreVolume(path));
            transferTracker.finish(remaining.removeFirst());
        }
    }

    /** Waits for the PVCs whose snapshots another cluster took: its retention does not know that they need them. */
    void awaitCrossClusterSnapshotPvcs() {
        for (DataPath path : DataPath.listAll(runReader)) {
            String namespace = restoreFilter.targetNamespace(path.namespace());
            if (!dryRun
                    && !incompletePaths.contains(path)
                    && (data.contains(path) || isRestoredByEarlierStage(path))
                    && isSnapshot(path)
                    && !snapshotRestorer.wasTakenInThisCluster(snapshotDescriptor(path), path.namespace())) {
                restoreProgress.beginStep(
                        "waiting until PVC %s/%s is provisioned from its snapshot".formatted(namespace, path.name()));
                runAndRecordFailure(path, () -> snapshotRestorer.awaitBound(namespace, path.name()));
            }
        }
    }

    private boolean isRestoredByEarlierStage(DataPath path) {
        return path.isVolume()
                && restoreFilter.resourceFilter().excluded().contains(path.toString())
                && findPvc(path)
                        .filter(pvc ->
                                VolumeMarks.isRestoredFrom(pvc, runReader.run().id()) && !VolumeBinding.isBound(pvc))
                        .isPresent();
    }

    private static Set<String> previouslyRestoredPaths(Restore restore) {
        Restore.Status before = restore.getStatus();
        return before == null || before.changes() == null
                ? Set.of()
                : before.changes().stream()
                        .filter(change -> change.action().equals(Outcome.Restored.name()))
                        .map(Restore.Change::object)
                        .collect(Collectors.toSet());
    }

    private void restoreDump(DataPath path) {
        if (previouslyRestored.contains(path.toString())) {
            recordRestored(path, List.of());
        } else {
            incompletePaths.add(path);
            restoreProgress.beginStep("restoring " + path);
            runAndRecordFailure(
                    path, () -> runRestoreCommand(databases.find(path).orElseThrow()));
        }
        transferTracker.finish(path);
    }

    private void runRestoreCommand(Database database) throws IOException {
        DataPath path = database.dump();
        DumpRestorer.Result result = dumpRestorer.restore(
                database,
                Set.copyOf(incompletePaths),
                () -> transferTracker.countingStream(runReader.open(requireEntry(path.dataPath()))));
        switch (result) {
            case DumpRestorer.Result.Restored(String detail) ->
                restoreProgress.recordOutcome(path.toString(), Outcome.Restored, detail);
            case DumpRestorer.Result.Skipped(String reason) -> recordSkipped(path, reason);
        }
        incompletePaths.remove(path);
    }

    /** Returns data that could not be restored, and that the workloads of a target namespace wait for. */
    Optional<DataPath> findFirstFailedDataPath(String namespace) {
        return Optional.ofNullable(firstFailureByNamespace.get(namespace))
                .or(() -> incompletePaths.stream()
                        .filter(path -> !path.isVolume())
                        .findFirst());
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
            if (e instanceof CapacityException full && path.isVolume()) {
                throw full;
            }
            if (e instanceof BackupException denied && denied.reason().equals("NotAllowed")) {
                throw denied;
            }
            recordFailure(path, FailureCause.describe(e));
        }
    }

    private Optional<PersistentVolumeClaim> findPvc(DataPath path) {
        return api.get(PersistentVolumeClaim.class, restoreFilter.targetNamespace(path.namespace()), path.name());
    }

    private void restoreVolume(DataPath path) throws IOException {
        PersistentVolumeClaim pvc = findPvc(path).orElse(null);
        if (dryRun) {
            previewVolume(path, pvc);
        } else if (pvc == null) {
            throw new IOException("its PVC does not exist: create it, or include it in the restore");
        } else if (marks.isDone(pvc)) {
            recordRestored(path, List.of());
        } else if (isSnapshot(path)
                && VolumeMarks.awaits(pvc, runReader.run().id())
                && pvc.getSpec().getDataSource() != null) {
            restoreSnapshot(path, pvc);
            recordRestored(path, List.of());
        } else {
            VolumeSupply.awaitBindable(
                    clusterObjects, restoreFilter.targetPath(path), advice, restoreProgress::beginStep);
            Optional<FileSource> source = isSnapshot(path) ? Optional.empty() : Optional.of(getFileSource(path));
            switch (filler.fill(new VolumeFiller.Request(
                    path, pvc, restoreFilter.dataConflictPolicy(path), moverSettings(path), source))) {
                case VolumeFiller.Result.Written(List<String> warnings) -> recordRestored(path, warnings);
                case VolumeFiller.Result.Kept _ ->
                    recordSkipped(
                            path,
                            "the volume keeps the files that it already has: "
                                    + (source.isEmpty()
                                            ? "to restore its snapshot, delete the PVC first"
                                            : "to replace them, " + advice.toOverwrite(path)));
            }
        }
        incompletePaths.remove(path);
    }

    /** A dry run starts no data mover, so it does not know what a volume holds. */
    private void previewVolume(DataPath path, @Nullable PersistentVolumeClaim pvc) {
        if (pvc != null
                && !VolumeMarks.awaits(pvc, runReader.run().id())
                && restoreFilter.dataConflictPolicy(path) != ConflictPolicy.Recreate) {
            recordSkipped(
                    path,
                    "the PVC already exists, and keeps its files unless it is empty: to replace them, "
                            + advice.toOverwrite(path));
            return;
        }
        if (pvc != null) {
            execPods.findBlockingPod(pvc.getMetadata().getNamespace(), path.name(), Duration.ZERO)
                    .ifPresent(pod -> {
                        throw VolumeFiller.inUse(pod, path.name());
                    });
        }
        recordRestored(path, List.of());
    }

    private void recordRestored(DataPath path, List<String> warnings) {
        warnings.forEach(warning -> restoreProgress.warn(path + ": " + warning));
        restoreProgress.recordOutcome(path.toString(), Outcome.Restored, String.join("; ", warnings));
    }

    private void recordSkipped(DataPath path, String reason) {
        restoreProgress.warn(path + " is not restored, because " + reason);
        restoreProgress.recordOutcome(path.toString(), Outcome.Skipped, reason);
    }

    private void restoreSnapshot(DataPath path, PersistentVolumeClaim pvc) throws IOException {
        JsonNode snapshot = snapshotDescriptor(path);
        if (!restoreFilter.namespaces().isEmpty()
                && !snapshotRestorer.wasTakenInThisCluster(snapshot, path.namespace())) {
            throw new IOException(
                    "its volume snapshot is not registered for namespace %s in this cluster: it can be restored only without %s"
                            .formatted(path.namespace(), advice.nameOf(Advice.Setting.NAMESPACES)));
        }
        snapshotRestorer.restore(snapshot, pvc);
        marks.markRestored(pvc);
    }

    private RestoreMovers.Settings moverSettings(DataPath path) {
        JsonNode descriptor = readDescriptor(path, JsonNode.class);
        String requested = descriptor.path("image").asText(DataMover.BUSYBOX_IMAGE);
        VolumeArchive archive = descriptor.has(VolumeArchive.DESCRIPTOR_FIELD)
                ? api.fromTree(descriptor.path(VolumeArchive.DESCRIPTOR_FIELD), VolumeArchive.class)
                : new VolumeArchive(Tar.OTHER, requested, null, List.of());
        String image = execPods.dataMover().imageFor(requested, archive.image());
        if (!image.equals(execPods.dataMover().image())) {
            image = migration.mapImage(image);
        }
        return new RestoreMovers.Settings(
                image, archive, descriptor.path("runAsWorkloadUser").asBoolean());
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
}
