package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.RunWarnings;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.Backup.VolumeMethod;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.transfer.Parallel;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
    private static final int QUOTA_ATTEMPTS = 20;

    /** A volume that has been neither backed up nor given up. */
    private static final class Task {
        final SelectedVolume volume;
        VolumeMethod method = VolumeMethod.Files;
        String snapshotClass = "";

        @Nullable
        PendingSnapshot snapshot;

        @Nullable
        VolumeClone clone;

        @Nullable
        FileCopy files;

        Task(SelectedVolume volume) {
            this.volume = volume;
        }
    }

    private final ClusterClient api;
    private final CsiSnapshotter snapshotter;
    private final AccessChecker accessChecker;
    private final DataCapture data;
    private final ObjectNode metadata;
    private final Consumer<String> progress;
    private final List<Task> tasks = new CopyOnWriteArrayList<>();
    private final Set<String> permittedNamespaces = new HashSet<>();
    private @Nullable Set<String> classesWithUnclaimedVolumes;
    private final Backup.Snapshots snapshots;
    private final List<DataPath> copiedVolumes = new CopyOnWriteArrayList<>();
    private final List<DataPath> failedVolumes = new ArrayList<>();

    /**
     * @param metadata the run's metadata
     */
    VolumeCapture(
            KubernetesClient client,
            ClusterClient api,
            DataCapture data,
            Backup.Snapshots snapshots,
            ObjectNode metadata,
            Consumer<String> progress) {
        this.api = api;
        this.snapshotter = new CsiSnapshotter(client, api);
        this.accessChecker = new AccessChecker(client);
        this.data = data;
        this.snapshots = snapshots;
        this.metadata = metadata;
        this.progress = progress;
    }

    /** Chooses the method of each volume and checks its prerequisites, without changing anything. */
    void prepare(List<SelectedVolume> volumes) {
        volumes.forEach(volume -> tasks.add(new Task(volume)));
        runStep(tasks, this::prepare);
    }

    private void prepare(Task task) {
        SelectedVolume volume = task.volume;
        if (volume.claim().isMarkedForDeletion()) {
            throw new BackupException(
                    "VolumeTerminating",
                    volume + " is being deleted, so no new pod can mount it: save its data with a command in its pod");
        }
        VolumeMethod requested = volume.settings().method();
        Optional<String> snapshotClass = requested == VolumeMethod.Files
                ? Optional.empty()
                : snapshotter.findSnapshotClass(
                        volume.claim(), Objects.requireNonNullElse(snapshots.classNames(), List.of()));
        if (snapshotClass.isPresent()) {
            task.snapshotClass = snapshotClass.get();
            task.method = Objects.requireNonNullElse(requested, VolumeMethod.Snapshot);
        }
        boolean block = "Block".equals(volume.claim().getSpec().getVolumeMode());
        if (block && task.method == VolumeMethod.SnapshotCopy && volume.isDiscovered()) {
            task.method = VolumeMethod.Snapshot;
        }
        if (task.method == VolumeMethod.Snapshot) {
            if (requested != VolumeMethod.Snapshot) {
                warn("the data of %s is only in a snapshot, which is lost with the storage system: %s"
                        .formatted(
                                volume,
                                block
                                        ? "a raw block volume has no files to copy"
                                        : "set method: SnapshotCopy to copy it to the location"));
            }
            return;
        }
        if (block) {
            throw new BackupException(
                    "BlockVolume",
                    volume
                            + " is a raw block volume: back up its data with a command, or with a VolumeSnapshotClass and method: Snapshot");
        }
        if (!permittedNamespaces.contains(volume.path().namespace())) {
            accessChecker.requireExecPermission(volume.path().namespace());
            permittedNamespaces.add(volume.path().namespace());
        }
        if (task.method == VolumeMethod.SnapshotCopy) {
            if (classesWithUnclaimedVolumes == null) {
                classesWithUnclaimedVolumes = VolumeClone.classesWithUnclaimedVolumes(api);
            }
            VolumeClone.requireCloneable(api, volume, classesWithUnclaimedVolumes);
        }
    }

    /** Returns the number of volumes whose files remain to be copied. */
    long pendingStreamCount() {
        return tasks.stream()
                .filter(task -> task.method != VolumeMethod.Snapshot)
                .count();
    }

    /** Takes the snapshots of a source's volumes, all at once, and copies the files of its other volumes. */
    void captureLive(Source source) {
        List<Task> matching = tasks.stream()
                .filter(task -> task.volume.source().equals(source))
                .toList();
        List<Task> withSnapshot = matching.stream()
                .filter(task -> task.method != VolumeMethod.Files)
                .toList();
        runStep(
                withSnapshot,
                task -> task.snapshot = new PendingSnapshot(
                        api, task.volume.claim(), task.snapshotClass, snapshots, data.homeNamespace(), data.runId()));
        runStep(withSnapshot, task -> {
            progress.accept("taking a snapshot of " + task.volume);
            Objects.requireNonNull(task.snapshot).awaitTaken();
        });
        runStepInParallel(
                matching.stream()
                        .filter(task -> task.method == VolumeMethod.Files)
                        .toList(),
                task -> {
                    progress.accept("backing up volume " + task.volume.path().name());
                    task.files = data.copyFiles(task.volume);
                });
    }

    /** Retains the snapshots or copies their files, and adds all volumes to the run. */
    void finish() {
        runStepInParallel(tasks, task -> {
            if (task.snapshot != null) {
                finishSnapshot(task, task.snapshot);
            }
            if (task.files != null) {
                task.files.finish(api).forEach(this::warn);
            }
            copiedVolumes.add(task.volume.path());
            finishTask(task);
        });
    }

    private void finishSnapshot(Task task, PendingSnapshot snapshot) {
        progress.accept("waiting for the snapshot of " + task.volume);
        if (task.method == VolumeMethod.Snapshot) {
            var record = snapshot.retain();
            synchronized (this) {
                metadata.withArrayProperty(Capture.SNAPSHOTS_KEY)
                        .add(record.path("content").asText());
            }
            data.addSnapshot(task.volume, record);
        } else {
            if (task.clone == null) {
                task.clone = new VolumeClone(api, task.volume, snapshot);
            }
            progress.accept("backing up a clone of " + task.volume);
            task.files = data.copyFiles(task.volume, task.clone, Duration.ofSeconds(snapshots.cloneTimeoutSeconds()));
        }
    }

    List<DataPath> copiedVolumes() {
        return copiedVolumes;
    }

    List<DataPath> failedVolumes() {
        return failedVolumes;
    }

    /** Makes the run partial. */
    synchronized void addMissing(DataPath volume, String cause) {
        failedVolumes.add(volume);
        MissingResources.addToMetadata(
                metadata,
                failedVolumes.size() <= MAX_MISSING_VOLUMES
                        ? new MissingResource(volume.toString(), cause)
                        : new MissingResource("volumes/*", "more volumes failed than can be listed"));
    }

    /** A quota or a node may have capacity for only one data mover or clone, so volumes that found none are repeated one by one. */
    private void runStepInParallel(List<Task> candidates, Consumer<Task> step) {
        List<Task> all = List.copyOf(candidates);
        if (data.parallelism() == 1 || all.size() == 1) {
            runStep(all, step);
            return;
        }
        List<Task> deferred = new CopyOnWriteArrayList<>();
        Parallel.forEach(
                data.parallelism(),
                all,
                task -> runStep(List.of(task), _ -> {
                    if (!tryStep(task, step, VolumeCapture::isOutOfCapacity)) {
                        deferred.add(task);
                    }
                }));

        // Existing clones come first, because they hold the quota that the others need.
        deferred.sort(Comparator.comparing(task -> task.clone == null));
        Set<String> full = new HashSet<>();
        runStep(deferred, task -> {
            String namespace = task.volume.path().namespace();
            // The quota controller takes a moment to notice a deletion.
            for (int attempts = 0; attempts < QUOTA_ATTEMPTS && !full.contains(namespace); attempts++) {
                if (tryStep(task, step, VolumeCapture::exceedsQuota)) {
                    return;
                }
                ExecPods.sleep();
            }
            full.add(namespace);
            step.accept(task);
        });
    }

    /** Returns false if the step has failed in the expected way. */
    private static boolean tryStep(Task task, Consumer<Task> step, Predicate<FailureCause> expected) {
        try {
            step.accept(task);
            return true;
        } catch (BackupException | KubernetesClientException e) {
            if (!expected.test(FailureCause.of(e))) {
                throw e;
            }
            return false;
        }
    }

    private static boolean isOutOfCapacity(FailureCause cause) {
        return exceedsQuota(cause)
                || (cause.reason().equals("PodNotStarted") && !cause.message().contains("Image"));
    }

    private static boolean exceedsQuota(FailureCause cause) {
        return Set.of("PodRejected", "Forbidden").contains(cause.reason())
                && cause.message().contains("exceeded quota");
    }

    private void runStep(List<Task> candidates, Consumer<Task> step) {
        for (Task task : candidates.stream().filter(tasks::contains).toList()) {
            try {
                step.accept(task);
            } catch (BackupException | KubernetesClientException e) {
                if (isFatal(task.volume, e)) {
                    throw e;
                }
                addMissing(task.volume.path(), FailureCause.describe(e));
                finishTask(task);
            }
        }
    }

    private boolean isFatal(SelectedVolume volume, RuntimeException failure) {
        FailureCause cause = FailureCause.of(failure);
        // A retry is better than a partial run if the API server is unavailable, or if a permission will be granted.
        boolean retry = failure instanceof KubernetesClientException
                ? cause.passes()
                : cause.reason().equals("NotAllowed") && volume.explicitNamespace();
        return retry
                || !volume.isDiscovered()
                || data.isIncomplete(volume.path())
                || Thread.currentThread().isInterrupted();
    }

    private synchronized void warn(String warning) {
        RunWarnings.addToMetadata(metadata, warning);
    }

    private void finishTask(Task task) {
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
