package io.davit.backup.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.progress.TransferMeter;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Hook;
import io.davit.locations.BackupException;
import io.davit.locations.CapacityException;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes the files of volumes and the output of commands to one run. Thread-safe. */
final class DataCapture {

    private static final Duration POD_START_TIMEOUT = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover dataMover;
    private final String backupNamespace;
    private final List<Hook> preHooks;
    private final RunWriter runWriter;
    private final TransferMeter transferMeter;
    private final ExecPods execPods;
    private final DataEntryWriter dataEntries;
    private final DataProgress dataProgress;

    DataCapture(
            KubernetesClient client,
            ClusterClient api,
            DataMover dataMover,
            Backup backup,
            RunWriter runWriter,
            TransferMeter transferMeter) {
        this.client = client;
        this.api = api;
        this.dataMover = dataMover;
        this.backupNamespace = backup.getMetadata().getNamespace();
        this.preHooks = Optional.ofNullable(backup.getSpec().hooks())
                .map(Backup.Hooks::pre)
                .orElse(List.of());
        this.runWriter = runWriter;
        this.transferMeter = transferMeter;
        this.dataEntries = new DataEntryWriter(runWriter);
        this.dataProgress = new DataProgress(transferMeter);
        this.execPods = new ExecPods(
                client,
                runId().toString(),
                new ExecPods.Requester("BackupRun", backupNamespace, runId().name()),
                dataMover);
    }

    String backupNamespace() {
        return backupNamespace;
    }

    RunId runId() {
        return runWriter.id().withoutClusterSuffix();
    }

    /** Sets the number of volumes and commands that will be copied. */
    void setExpectedTransferCount(long count) {
        dataProgress.setExpectedTransferCount(count);
    }

    /** Returns whether a failure has left an incomplete entry in the run, which then must not be committed. */
    boolean isIncomplete(DataPath path) {
        return dataEntries.isIncomplete(path);
    }

    int parallelism() {
        return dataMover.parallelism();
    }

    /** @param claimNames the PVCs that each dump covers, which the run stores instead of those that its source names */
    void captureCommand(Command command, Map<DataPath, List<String>> claimNames, Consumer<String> warnings) {
        String namespace = Objects.requireNonNullElse(command.namespace(), backupNamespace);
        DataPath path = new DataPath(DataPath.COMMANDS_KIND, namespace, command.name());
        String image = command.image();
        if (image == null) {
            Pod pod = execPods.awaitReadyPod(namespace, Objects.requireNonNull(command.podSelector()), Duration.ZERO);
            streamCommandOutput(ExecPods.resolveContainer(pod, command.container()), command.dump(), path, warnings);
        } else {
            List<io.fabric8.kubernetes.api.model.EnvVar> environment =
                    Objects.requireNonNullElse(command.env(), List.of());
            try (HelperPod pod = execPods.start(
                    HelperPodSpecs.buildIdlePod(namespace, image, environment), PodUser.NOBODY, POD_START_TIMEOUT)) {
                streamCommandOutput(pod.container(), command.dump(), path, warnings);
            }
        }
        ObjectNode descriptor = (ObjectNode) api.toTree(command);
        claimNames.getOrDefault(path, List.of()).forEach(descriptor.putArray("claimNames")::add);
        dataEntries.addDescriptor(path, descriptor);
        dataProgress.finish(path);
    }

    /** Adds a volume whose data is in a snapshot. */
    void addSnapshot(SelectedVolume volume, ObjectNode snapshot) {
        dataEntries.addDescriptor(
                volume.path(), ((ObjectNode) api.toTree(volume.settings())).set("snapshot", snapshot));
    }

    /**
     * Reads the files of the volume itself.
     *
     * @param trustHooks false if the hooks were written for a snapshot, and so need not freeze a database
     */
    VolumeFileCopy copyFiles(SelectedVolume volume, boolean trustHooks) {

        DataPath path = volume.path();
        Optional<Pod> workload = execPods.findPodUsingPvc(path.namespace(), path.name());
        if (workload.isPresent() && volume.pvc().getSpec().getAccessModes().contains("ReadWriteOncePod")) {
            throw volumeInUseException(path, workload.get());
        }
        Pod desired = HelperPodSpecs.buildVolumePod(
                path.namespace(), dataMoverImage(volume), path.name(), true, workload.orElse(null));
        VolumeFileCopy.MountMode inUse = trustHooks
                        && preHooks.stream()
                                .anyMatch(hook ->
                                        hook.namespaceOr(backupNamespace).equals(path.namespace()))
                ? VolumeFileCopy.MountMode.FROZEN
                : VolumeFileCopy.MountMode.LIVE;
        return copyVolume(
                volume,
                desired,
                workload,
                workload.filter(pod -> !ExecPods.isHelperPod(pod)).isPresent()
                        ? inUse
                        : VolumeFileCopy.MountMode.UNUSED,
                POD_START_TIMEOUT);
    }

    /** Reads the files of a clone, to be stored as those of the original. */
    VolumeFileCopy copyFiles(SelectedVolume volume, VolumeClone clone, Duration timeout) {

        DataPath path = volume.path();
        Optional<Pod> workload = execPods.findPodUsingPvc(path.namespace(), path.name());
        return copyVolume(
                volume,
                clone.buildDataMoverPod(dataMoverImage(volume), workload.orElse(null)),
                workload,
                VolumeFileCopy.MountMode.CLONE,
                timeout);
    }

    private String dataMoverImage(SelectedVolume volume) {
        return dataMover.imageFor(volume.settings().image(), volume.settings().image());
    }

    /** @param workload the pod that mounts the original */
    private VolumeFileCopy copyVolume(
            SelectedVolume volume,
            Pod desired,
            Optional<Pod> workload,
            VolumeFileCopy.MountMode mount,
            Duration timeout) {
        DataPath path = volume.path();
        VolumeFileCopy copy = new VolumeFileCopy(
                volume,
                mount,
                dataMoverImage(volume),
                dataMover,
                dataEntries,
                bytes -> dataProgress.addTransferredBytes(path, bytes));
        try {
            return Disruptions.retry(
                    () -> attemptCopy(volume, copy, desired, workload, timeout), () -> !dataEntries.hasStream(path));
        } catch (BackupException e) {
            if (copy.hasStartedUpload() && Disruptions.isDisruption(e)) {
                dataEntries.markIncomplete(path);
            }
            throw e;
        } finally {
            dataProgress.finish(path);
        }
    }

    private VolumeFileCopy attemptCopy(
            SelectedVolume volume, VolumeFileCopy copy, Pod desired, Optional<Pod> workload, Duration timeout) {
        DataPath path = volume.path();
        Function<PodUser, HelperPod> start = each -> execPods.start(
                Boolean.TRUE.equals(volume.settings().runAsWorkloadUser())
                        ? HelperPodSpecs.withRestrictedSecurityContext(desired, each)
                        : desired,
                each,
                timeout);
        PodUser user = workload.flatMap(pod -> PodUser.of(pod, path.name())).orElse(null);
        try {
            HelperPod first = start.apply(Objects.requireNonNullElse(user, PodUser.NOBODY));
            try (VolumeFiles files = new VolumeFiles(client, first)) {
                if (user != null) {
                    return readFiles(path, copy, files, user);
                }
                user = files.findNonRootOwner().orElse(null);
                if (files.runsAsRoot() || user == null) {
                    return readFiles(path, copy, files, files.runsAsRoot() ? user : PodUser.NOBODY);
                }
            }
            // Without root, only the files' owner is guaranteed to have read access.
            HelperPod second = start.apply(user);
            try (VolumeFiles files = new VolumeFiles(client, second)) {
                return readFiles(path, copy, files, user);
            }
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }

    private static BackupException volumeInUseException(DataPath path, Pod pod) {
        String message =
                "PVC %s/%s has the access mode ReadWriteOncePod and is mounted by pod %s, so no other pod can read its files"
                        .formatted(
                                path.namespace(), path.name(), pod.getMetadata().getName());
        // Another backup's pod terminates soon, so that case is retried.
        return ExecPods.isHelperPod(pod)
                ? new CapacityException(CapacityException.Limit.NODES, "PodNotStarted", message)
                : new BackupException(
                        "VolumeInUse",
                        message
                                + ": create a VolumeSnapshotClass for its driver, back it up with a command in that pod, or stop the pod");
    }

    private VolumeFileCopy readFiles(DataPath path, VolumeFileCopy copy, VolumeFiles files, @Nullable PodUser user)
            throws IOException {
        if (dataProgress.needsSizeEstimate(parallelism())) {
            files.estimateSize().ifPresent(bytes -> dataProgress.setRemainingBytes(path, bytes));
        }
        copy.copyFiles(files, user);
        return copy;
    }

    private void streamCommandOutput(
            PodContainer container, List<String> command, DataPath path, Consumer<String> warnings) {
        try {
            if (AcknowledgedCommand.isSupported(client, container)) {
                try (AcknowledgedCommand running = AcknowledgedCommand.start(client, container, command)) {
                    dataEntries.addStream(path, transferMeter.countingStream(running.output()));
                }
            } else {
                warnings.accept("%s: %s has no sh, so the output may be truncated; use an image with a shell"
                        .formatted(path, container));
                try (RunningCommand running = RunningCommand.start(client, container, command, false)) {
                    dataEntries.addStream(path, transferMeter.countingStream(running.output()));
                }
            }
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }
}
