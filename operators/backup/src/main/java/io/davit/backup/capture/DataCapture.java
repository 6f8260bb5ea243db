package io.davit.backup.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.progress.TransferMeter;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Hook;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.locations.command.AcknowledgedCommand;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.RunningCommand;
import io.davit.locations.command.VolumeFiles;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the files of volumes and the output of commands to one run. Thread-safe. */
final class DataCapture {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover mover;
    private final String homeNamespace;
    private final List<Hook> preHooks;
    private final RunWriter run;
    private final TransferMeter meter;
    private final ExecPods pods;
    private final DataEntries entries;
    private final DataProgress progress;

    DataCapture(
            KubernetesClient client,
            ClusterClient api,
            DataMover mover,
            Backup backup,
            RunWriter run,
            TransferMeter meter) {
        this.client = client;
        this.api = api;
        this.mover = mover;
        this.homeNamespace = backup.getMetadata().getNamespace();
        this.preHooks = Optional.ofNullable(backup.getSpec().hooks())
                .map(Backup.Hooks::pre)
                .orElse(List.of());
        this.run = run;
        this.meter = meter;
        this.entries = new DataEntries(run);
        this.progress = new DataProgress(meter);
        this.pods = new ExecPods(
                client, runId().toString(), new ExecPods.Requester("BackupRun", homeNamespace, runId().name()), mover);
    }

    String homeNamespace() {
        return homeNamespace;
    }

    RunId runId() {
        return run.id().unqualified();
    }

    /** Sets the number of volumes and commands that will be copied. */
    void expectStreams(long count) {
        progress.expectTransfers(count);
    }

    /** Returns whether a failure has left an incomplete entry in the run, which then must not be committed. */
    boolean isIncomplete(DataPath path) {
        return entries.isIncomplete(path);
    }

    int parallelism() {
        return mover.parallelism();
    }

    void captureCommand(Command command, Consumer<String> warnings) {

        String namespace = Objects.requireNonNullElse(command.namespace(), homeNamespace);
        DataPath path = new DataPath(DataPath.COMMANDS, namespace, command.name());
        String image = command.image();
        if (image == null) {
            Pod pod = pods.awaitReadyPod(namespace, Objects.requireNonNull(command.podSelector()), Duration.ZERO);
            streamCommandOutput(ExecPods.resolveContainer(pod, command.container()), command.dump(), path, warnings);
        } else {
            List<io.fabric8.kubernetes.api.model.EnvVar> environment =
                    Objects.requireNonNullElse(command.env(), List.of());
            try (HelperPod pod =
                    pods.start(HelperPodSpecs.withImage(namespace, image, environment), PodUser.NOBODY, TIMEOUT)) {
                streamCommandOutput(pod.container(), command.dump(), path, warnings);
            }
        }
        entries.addDescriptor(path, api.toTree(command));
        progress.finish(path);
    }

    /** Adds a volume whose data is in a snapshot. */
    void addSnapshot(SelectedVolume volume, ObjectNode snapshot) {
        entries.addDescriptor(volume.path(), ((ObjectNode) api.toTree(volume.settings())).set("snapshot", snapshot));
    }

    /** Reads the files of the volume itself. */
    FileCopy copyFiles(SelectedVolume volume) {

        DataPath path = volume.path();
        Optional<Pod> workload = pods.findPodUsing(path.namespace(), path.name());
        if (workload.isPresent() && volume.claim().getSpec().getAccessModes().contains("ReadWriteOncePod")) {
            throw inUseError(path, workload.get());
        }
        Pod desired = HelperPodSpecs.withVolume(
                path.namespace(), dataMoverImage(volume), path.name(), true, workload.orElse(null));
        FileCopy.Mount inUse = preHooks.stream()
                        .anyMatch(hook -> hook.namespaceOr(homeNamespace).equals(path.namespace()))
                ? FileCopy.Mount.FROZEN
                : FileCopy.Mount.LIVE;
        return copyVolume(
                volume,
                desired,
                workload,
                workload.filter(pod -> !ExecPods.isHelperPod(pod)).isPresent() ? inUse : FileCopy.Mount.UNUSED,
                TIMEOUT);
    }

    /** Reads the files of a clone, to be stored as those of the original. */
    FileCopy copyFiles(SelectedVolume volume, VolumeClone clone, Duration timeout) {

        DataPath path = volume.path();
        Optional<Pod> workload = pods.findPodUsing(path.namespace(), path.name());
        return copyVolume(
                volume,
                clone.dataMoverPod(dataMoverImage(volume), workload.orElse(null)),
                workload,
                FileCopy.Mount.CLONE,
                timeout);
    }

    private String dataMoverImage(SelectedVolume volume) {
        return mover.imageFor(volume.settings().image(), volume.settings().image());
    }

    /** @param workload the pod that mounts the original */
    private FileCopy copyVolume(
            SelectedVolume volume, Pod desired, Optional<Pod> workload, FileCopy.Mount mount, Duration timeout) {
        DataPath path = volume.path();
        FileCopy copy = new FileCopy(
                volume,
                mount,
                dataMoverImage(volume),
                mover,
                entries,
                bytes -> progress.addTransferredBytes(path, bytes));
        try {
            return Disruptions.retry(
                    () -> copyOnce(path, copy, desired, workload, timeout), () -> !entries.hasStream(path));
        } catch (BackupException e) {
            if (copy.hasStartedUpload() && Disruptions.isDisruption(e)) {
                entries.markIncomplete(path);
            }
            throw e;
        } finally {
            progress.finish(path);
        }
    }

    private FileCopy copyOnce(DataPath path, FileCopy copy, Pod desired, Optional<Pod> workload, Duration timeout) {
        PodUser user = workload.flatMap(pod -> PodUser.of(pod, path.name())).orElse(null);
        try {
            HelperPod first = pods.start(desired, Objects.requireNonNullElse(user, PodUser.NOBODY), timeout);
            try (VolumeFiles files = new VolumeFiles(client, first)) {
                if (user != null) {
                    return readFiles(path, copy, files, user);
                }
                user = files.findNonRootOwner().orElse(null);
                if (files.isRoot() || user == null) {
                    return readFiles(path, copy, files, files.isRoot() ? user : PodUser.NOBODY);
                }
            }
            // Without root, only the files' owner is guaranteed to have read access.
            HelperPod second = pods.start(desired, user, timeout);
            try (VolumeFiles files = new VolumeFiles(client, second)) {
                return readFiles(path, copy, files, user);
            }
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }

    private static BackupException inUseError(DataPath path, Pod pod) {
        String message =
                "PVC %s/%s has the access mode ReadWriteOncePod and is mounted by pod %s, so no other pod can read its files"
                        .formatted(
                                path.namespace(), path.name(), pod.getMetadata().getName());
        // Another backup's pod terminates soon, so that case is retried.
        return ExecPods.isHelperPod(pod)
                ? new BackupException("PodNotStarted", message)
                : new BackupException(
                        "VolumeInUse",
                        message
                                + ": create a VolumeSnapshotClass for its driver, back it up with a command in that pod, or stop the pod");
    }

    private FileCopy readFiles(DataPath path, FileCopy copy, VolumeFiles files, @Nullable PodUser user)
            throws IOException {
        if (progress.needsSize(parallelism())) {
            files.estimateSize().ifPresent(bytes -> progress.setRemaining(path, bytes));
        }
        copy.read(files, user);
        return copy;
    }

    private void streamCommandOutput(
            PodContainer container, List<String> command, DataPath path, Consumer<String> warnings) {
        try {
            if (AcknowledgedCommand.isSupported(client, container)) {
                try (AcknowledgedCommand running = AcknowledgedCommand.start(client, container, command)) {
                    entries.addStream(path, meter.countingStream(running.output()));
                }
            } else {
                warnings.accept("%s: %s has no sh, so the output may be truncated; use an image with a shell"
                        .formatted(path, container));
                try (RunningCommand running = RunningCommand.start(client, container, command, false)) {
                    entries.addStream(path, meter.countingStream(running.output()));
                }
            }
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }
}
