package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.RunWarnings;
import io.davit.backup.content.VolumeChanges;
import io.davit.backup.content.VolumeCoverage;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.Backup.VolumeMethod;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.CapacityException;
import io.davit.locations.FailureCause;
import io.davit.locations.command.ParallelTransfers;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Backs up the volumes of one run in three steps, of which only the second needs to run between the hooks. Closing it
 * deletes the temporary snapshots and clones.
 *
 * <p>A named volume that fails also fails the run. A discovered one makes the run partial, unless some of its data has
 * already been written.
 */
final class VolumeCapture implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeCapture.class);
    private static final int MAX_MISSING_VOLUMES = 100;

    /** A volume that has been neither backed up nor given up. */
    private static final class VolumeTask {
        final SelectedVolume volume;
        VolumeMethod method = VolumeMethod.Files;
        String snapshotClass = "";

        /** Whether its files are copied only because it cannot be cloned. */
        boolean fallback;

        @Nullable
        PendingSnapshot snapshot;

        @Nullable
        VolumeClone clone;

        @Nullable
        VolumeFileCopy fileCopy;

        VolumeTask(SelectedVolume volume) {
            this.volume = volume;
        }
    }

    private final ClusterClient api;
    private final CsiSnapshotter snapshotter;
    private final AccessChecker accessChecker;
    private final DataCapture dataCapture;
    private final ObjectNode runMetadata;
    private final Consumer<String> progressListener;
    private final List<VolumeTask> tasks = new CopyOnWriteArrayList<>();
    private final Set<String> permittedNamespaces = new HashSet<>();
    private final TemporaryVolumes temporaryVolumes;
    private final Backup.Snapshots snapshotSettings;
    private final List<DataPath> copiedVolumes = new CopyOnWriteArrayList<>();
    private final List<DataPath> failedVolumes = new ArrayList<>();

    /**
     * @param runMetadata the run's metadata
     */
    VolumeCapture(
            KubernetesClient client,
            ClusterClient api,
            DataCapture dataCapture,
            Backup.Snapshots snapshotSettings,
            ObjectNode runMetadata,
            Consumer<String> progressListener) {
        this.api = api;
        this.temporaryVolumes = new TemporaryVolumes(api);
        this.snapshotter = new CsiSnapshotter(client, api);
        this.accessChecker = new AccessChecker(client);
        this.dataCapture = dataCapture;
        this.snapshotSettings = snapshotSettings;
        this.runMetadata = runMetadata;
        this.progressListener = progressListener;
    }

    /** Chooses the method of each volume and checks its prerequisites, without changing anything. */
    void prepare(List<SelectedVolume> volumes) {
        volumes.forEach(volume -> tasks.add(new VolumeTask(volume)));
        runStep(tasks, this::prepare);
    }

    private void prepare(VolumeTask task) {
        SelectedVolume volume = task.volume;
        if (volume.pvc().isMarkedForDeletion()) {
            throw new BackupException(
                    "VolumeTerminating",
                    volume + " is being deleted, so no new pod can mount it: save its data with a command in its pod");
        }
        VolumeMethod requested = volume.settings().method();
        Optional<String> snapshotClass = requested == VolumeMethod.Files
                ? Optional.empty()
                : snapshotter.findSnapshotClass(
                        volume.pvc(), Objects.requireNonNullElse(snapshotSettings.classNames(), List.of()));
        if (snapshotClass.isPresent()) {
            task.snapshotClass = snapshotClass.get();
            task.method = Objects.requireNonNullElse(requested, VolumeMethod.SnapshotCopy);
        }
        if (task.method == VolumeMethod.Snapshot) {
            return;
        }
        if ("Block".equals(volume.pvc().getSpec().getVolumeMode())) {
            throw new BackupException(
                    "BlockVolume",
                    volume
                            + " is a raw block volume, which has no files to copy to the location: back up its data with a command, or with a VolumeSnapshotClass and method: Snapshot");
        }
        if (!permittedNamespaces.contains(volume.path().namespace())) {
            accessChecker.requireExecPermission(volume.path().namespace());
            permittedNamespaces.add(volume.path().namespace());
        }
        if (task.method == VolumeMethod.SnapshotCopy) {
            VolumeClone.findObstacle(volume, temporaryVolumes).ifPresent(obstacle -> {
                if (requested != null) {
                    throw new BackupException("CloneNotPossible", obstacle);
                }
                task.method = VolumeMethod.Files;
                task.fallback = true;
                warn("falling back to Files, which is not a point-in-time copy, because " + obstacle);
            });
        }
    }

    /** Returns the number of volumes whose files remain to be copied. */
    long pendingCopyCount() {
        return tasks.stream()
                .filter(task -> task.method != VolumeMethod.Snapshot)
                .count();
    }

    /** Takes the snapshots of a source's volumes, all at once, and copies the files of its other volumes. */
    void snapshotOrCopyVolumes(Source source) {
        List<VolumeTask> matching = tasks.stream()
                .filter(task -> task.volume.source().equals(source))
                .toList();
        List<VolumeTask> withSnapshot = matching.stream()
                .filter(task -> task.method != VolumeMethod.Files)
                .toList();
        runStep(
                withSnapshot,
                task -> task.snapshot = new PendingSnapshot(
                        api,
                        task.volume.pvc(),
                        task.snapshotClass,
                        snapshotSettings,
                        dataCapture.backupNamespace(),
                        dataCapture.runId()));
        runStep(withSnapshot, task -> {
            progressListener.accept("taking a snapshot of " + task.volume);
            Objects.requireNonNull(task.snapshot).awaitCreated();
        });
        runStepInParallel(
                matching.stream()
                        .filter(task -> task.method == VolumeMethod.Files)
                        .toList(),
                task -> {
                    progressListener.accept(
                            "backing up volume " + task.volume.path().name());
                    task.fileCopy = dataCapture.copyFiles(task.volume, !task.fallback);
                });
    }

    /** Retains the snapshots or copies their files, and adds all volumes to the run. */
    void finish() {
        runStepInParallel(tasks, task -> {
            if (task.snapshot != null) {
                finishSnapshot(task, task.snapshot);
            }
            if (task.fileCopy != null) {
                task.fileCopy.finish(api).forEach(this::warn);
            }
            copiedVolumes.add(task.volume.path());
            synchronized (this) {
                VolumeChanges.describe(
                        runMetadata,
                        task.volume.path(),
                        task.volume.pvc().getMetadata().getUid(),
                        task.fileCopy == null ? OptionalLong.empty() : OptionalLong.of(task.fileCopy.bytes()));
            }
            finishTask(task);
        });
    }

    private void finishSnapshot(VolumeTask task, PendingSnapshot snapshot) {
        progressListener.accept("waiting for the snapshot of " + task.volume);
        if (task.method == VolumeMethod.Snapshot) {
            var record = snapshot.retain();
            synchronized (this) {
                runMetadata
                        .withArrayProperty(BackupCapture.SNAPSHOTS_KEY)
                        .add(record.path("content").asText());
            }
            dataCapture.addSnapshot(task.volume, record);
        } else {
            if (task.clone == null) {
                task.clone = new VolumeClone(api, task.volume, snapshot);
            }
            progressListener.accept("backing up a clone of " + task.volume);
            task.fileCopy = dataCapture.copyFiles(
                    task.volume, task.clone, Duration.ofSeconds(snapshotSettings.cloneTimeoutSeconds()));
        }
    }

    List<DataPath> copiedVolumes() {
        return copiedVolumes;
    }

    List<DataPath> failedVolumes() {
        return failedVolumes;
    }

    /** Makes the run partial. */
    synchronized void recordFailedVolume(DataPath volume, String cause) {
        failedVolumes.add(volume);
        MissingResources.addToMetadata(
                runMetadata,
                failedVolumes.size() <= MAX_MISSING_VOLUMES
                        ? new MissingResource(volume.toString(), cause)
                        : new MissingResource(
                                VolumeCoverage.UNLISTED_VOLUMES, "more volumes failed than can be listed"));
    }

    private void runStepInParallel(List<VolumeTask> candidates, Consumer<VolumeTask> step) {
        ParallelTransfers.run(
                dataCapture.parallelism(),
                List.copyOf(candidates),
                // Existing clones come first, because they hold the quota that the others need.
                Comparator.comparing(task -> task.clone == null),
                task -> runStep(List.of(task), step),
                this::giveUp);
    }

    private void runStep(List<VolumeTask> candidates, Consumer<VolumeTask> step) {
        for (VolumeTask task : candidates.stream().filter(tasks::contains).toList()) {
            try {
                step.accept(task);
            } catch (CapacityException e) {
                throw e;
            } catch (BackupException | KubernetesClientException e) {
                giveUp(task, e);
            }
        }
    }

    private void giveUp(VolumeTask task, RuntimeException failure) {
        if (isFatal(task.volume, failure)) {
            throw failure;
        }
        recordFailedVolume(task.volume.path(), FailureCause.describe(failure));
        finishTask(task);
    }

    private boolean isFatal(SelectedVolume volume, RuntimeException failure) {
        // A retry is better than a partial run if the API server is unavailable.
        boolean retry = failure instanceof KubernetesClientException
                && FailureCause.of(failure).retryable();
        return retry
                || !volume.isDiscovered()
                || dataCapture.isIncomplete(volume.path())
                || Thread.currentThread().isInterrupted();
    }

    private synchronized void warn(String warning) {
        RunWarnings.addToMetadata(runMetadata, warning);
    }

    private void finishTask(VolumeTask task) {
        tasks.remove(task);
        try {
            if (task.snapshot != null) {
                task.snapshot.close();
            }
        } catch (KubernetesClientException e) {
            LOG.warn("Could not delete the snapshot of {} yet: {}", task.volume, FailureCause.describe(e));
        }
    }

    @Override
    public void close() {
        List.copyOf(tasks).forEach(this::finishTask);
    }
}
