package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.VolumeArchive;
import io.davit.backup.progress.TransferMeter;
import io.davit.copies.BackupException;
import io.davit.copies.command.AcknowledgedCommand;
import io.davit.copies.command.DataMover;
import io.davit.copies.command.ExecPods;
import io.davit.copies.command.HelperPod;
import io.davit.copies.command.HelperPodSpecs;
import io.davit.copies.command.PodContainer;
import io.davit.copies.command.PodUser;
import io.davit.copies.command.RunningCommand;
import io.davit.copies.command.Tar;
import io.davit.copies.command.VolumeFiles;
import io.davit.crds.backup.Backup.Command;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the files of volumes and the output of commands to one run. */
final class DataCapture {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Marker files in the data directories of PostgreSQL, MySQL and MongoDB. */
    private static final String DATABASES =
            "PG_VERSION ibdata1 WiredTiger */PG_VERSION */ibdata1 */WiredTiger */*/PG_VERSION";

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover mover;
    private final String home;
    private final RunWriter run;
    private final TransferMeter meter;
    private final ExecPods pods;
    private long streamsLeft;
    private boolean writing;

    /**
     * @param home the Backup's namespace
     */
    DataCapture(
            KubernetesClient client,
            ClusterClient api,
            DataMover mover,
            String home,
            RunWriter run,
            TransferMeter meter) {
        this.client = client;
        this.api = api;
        this.mover = mover;
        this.home = home;
        this.run = run;
        this.meter = meter;
        this.pods = new ExecPods(
                client, runId().toString(), new ExecPods.Requester("BackupRun", home, runId().name()), mover);
    }

    String home() {
        return home;
    }

    RunId runId() {
        return run.id().unqualified();
    }

    /** Sets the number of volumes and commands that will be copied. */
    void expectStreams(long count) {
        streamsLeft = count;
    }

    /** Returns whether a failure has left an incomplete entry in the run, which then must not be committed. */
    boolean isIncomplete() {
        return writing;
    }

    void copy(Command command, Consumer<String> warnings) {
        streamsLeft--;
        String namespace = Objects.requireNonNullElse(command.namespace(), home);
        DataPath path = new DataPath(DataPath.COMMANDS, namespace, command.name());
        String image = command.image();
        if (image == null) {
            Pod pod = pods.ready(namespace, Objects.requireNonNull(command.podSelector()), Duration.ZERO);
            stream(ExecPods.container(pod, command.container()), command.dump(), path, warnings);
        } else {
            List<io.fabric8.kubernetes.api.model.EnvVar> environment =
                    Objects.requireNonNullElse(command.env(), List.of());
            try (HelperPod pod =
                    pods.start(HelperPodSpecs.withImage(namespace, image, environment), PodUser.NOBODY, PATIENCE)) {
                stream(pod.container(), command.dump(), path, warnings);
            }
        }
        describe(path, api.toTree(command));
    }

    /** Adds a volume whose data is in a snapshot. */
    void addSnapshot(SelectedVolume volume, ObjectNode snapshot) {
        describe(volume.path(), ((ObjectNode) api.toTree(volume.settings())).set("snapshot", snapshot));
    }

    /** Copies the files of the volume itself, and returns warnings about those that were not backed up exactly. */
    List<String> copyFiles(SelectedVolume volume) {
        streamsLeft--;
        DataPath path = volume.path();
        Optional<Pod> workload = pods.using(path.namespace(), path.name());
        if (workload.isPresent() && volume.claim().getSpec().getAccessModes().contains("ReadWriteOncePod")) {
            throw inUse(path, workload.get());
        }
        Pod wanted =
                HelperPodSpecs.withVolume(path.namespace(), image(volume), path.name(), true, workload.orElse(null));
        return copy(
                volume,
                wanted,
                workload,
                workload.filter(pod -> !ExecPods.isOwn(pod)).isPresent(),
                PATIENCE);
    }

    /** Copies the files of a clone, and stores them as those of the original. */
    List<String> copyFiles(SelectedVolume volume, VolumeClone clone) {
        streamsLeft--;
        DataPath path = volume.path();
        Optional<Pod> workload = pods.using(path.namespace(), path.name());
        return copy(
                volume, clone.dataMover(image(volume), workload.orElse(null)), workload, false, VolumeClone.PATIENCE);
    }

    private String image(SelectedVolume volume) {
        return mover.imageFor(volume.settings().image(), volume.settings().image());
    }

    /**
     * @param workload the pod that mounts the original
     * @param live whether the files are in use
     */
    private List<String> copy(
            SelectedVolume volume, Pod wanted, Optional<Pod> workload, boolean live, Duration patience) {
        DataPath path = volume.path();
        PodUser user = workload.flatMap(pod -> PodUser.of(pod, path.name())).orElse(null);
        try {
            HelperPod first = pods.start(wanted, Objects.requireNonNullElse(user, PodUser.NOBODY), patience);
            try (VolumeFiles files = new VolumeFiles(client, first)) {
                if (user != null) {
                    return archive(files, first, volume, user, live);
                }
                user = files.owner().orElse(null);
                if (files.isRoot() || user == null) {
                    return archive(files, first, volume, files.isRoot() ? user : PodUser.NOBODY, live);
                }
            }
            // Without root, only the files' owner is guaranteed to have read access.
            HelperPod second = pods.start(wanted, user, patience);
            try (VolumeFiles files = new VolumeFiles(client, second)) {
                return archive(files, second, volume, user, live);
            }
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }

    private static BackupException inUse(DataPath path, Pod pod) {
        String message =
                "PVC %s/%s has the access mode ReadWriteOncePod and is mounted by pod %s, so no other pod can read its files"
                        .formatted(
                                path.namespace(), path.name(), pod.getMetadata().getName());
        // Another backup's pod terminates soon, so that case is retried.
        return ExecPods.isOwn(pod)
                ? new BackupException("PodNotStarted", message)
                : new BackupException(
                        "VolumeInUse",
                        message
                                + ": create a VolumeSnapshotClass for its driver, back it up with a command in that pod, or stop the pod");
    }

    private List<String> archive(
            VolumeFiles files, HelperPod pod, SelectedVolume volume, @Nullable PodUser user, boolean live)
            throws IOException {
        DataPath path = volume.path();
        if (live) {
            refuseDatabase(files, path);
        }
        if (streamsLeft == 0 && meter.current().totalBytes() == null) {
            size(pod).ifPresent(bytes -> meter.expect(meter.current().bytesDone() + bytes));
        }
        Tar tar = files.tar();
        VolumeArchive archive =
                new VolumeArchive(tar, image(volume), user, files.archive(tar, data -> add(data, path)));
        describe(path, ((ObjectNode) api.toTree(volume.settings())).set(VolumeArchive.FIELD, api.toTree(archive)));
        return archive.warnings().stream().map(warning -> path + ": " + warning).toList();
    }

    /** Returns the approximate size of the files; empty if the image has no {@code du}, or it takes too long. */
    private OptionalLong size(HelperPod pod) throws IOException {
        List<String> command =
                List.of("sh", "-c", "timeout 10 du -sk %s 2> /dev/null; true".formatted(HelperPodSpecs.FILES));
        try (RunningCommand running = RunningCommand.start(client, pod.container(), command, false)) {
            String size = new String(running.output().readNBytes(64), StandardCharsets.UTF_8).split("\\s", -1)[0];
            return size.matches("[0-9]{1,15}") ? OptionalLong.of(Long.parseLong(size) * 1024) : OptionalLong.empty();
        }
    }

    /** Rejects the volume of a running database, because a copy of its files would be inconsistent. */
    private static void refuseDatabase(VolumeFiles files, DataPath path) throws IOException {
        Optional<String> found = files.find(DATABASES);
        if (found.isPresent()) {
            throw new BackupException(
                    "DatabaseInUse",
                    "PVC %s/%s contains the files of a running database (%s): back it up with a dump command or from a snapshot"
                            .formatted(path.namespace(), path.name(), found.get()));
        }
    }

    private void stream(PodContainer place, List<String> command, DataPath path, Consumer<String> warnings) {
        try {
            if (AcknowledgedCommand.isSupported(client, place)) {
                try (AcknowledgedCommand running = AcknowledgedCommand.start(client, place, command)) {
                    add(running.output(), path);
                }
            } else {
                warnings.accept("%s: %s has no sh, so the output may be truncated; use an image with a shell"
                        .formatted(path, place));
                try (RunningCommand running = RunningCommand.start(client, place, command, false)) {
                    add(running.output(), path);
                }
            }
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }

    private void add(InputStream data, DataPath path) throws IOException {
        PushbackInputStream output = new PushbackInputStream(data);
        int first = output.read();
        if (first < 0) {
            throw new BackupException(
                    "Empty", path + ": the command produced no output, and empty backups are rejected");
        }
        output.unread(first);
        writing = true;
        run.add(path.data(), meter.counting(output));
    }

    private void describe(DataPath path, JsonNode how) {
        writing = true;
        run.add(path.description(), ObjectJson.write(how));
        writing = false;
    }
}
