package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.VolumeArchive;
import io.davit.backup.progress.TransferMeter;
import io.davit.copies.BackupException;
import io.davit.copies.Disruptions;
import io.davit.copies.command.AcknowledgedCommand;
import io.davit.copies.command.DataMover;
import io.davit.copies.command.ExecPods;
import io.davit.copies.command.HelperPod;
import io.davit.copies.command.HelperPodSpecs;
import io.davit.copies.command.LiveDatabases;
import io.davit.copies.command.PodContainer;
import io.davit.copies.command.PodUser;
import io.davit.copies.command.RunningCommand;
import io.davit.copies.command.Tar;
import io.davit.copies.command.VolumeFiles;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Hook;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the files of volumes and the output of commands to one run. */
final class DataCapture {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover mover;
    private final String home;
    private final List<Hook> preHooks;
    private final RunWriter run;
    private final TransferMeter meter;
    private final ExecPods pods;
    private long streamsLeft;
    private boolean writing;
    private @Nullable DataPath lastStream;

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
        this.home = backup.getMetadata().getNamespace();
        this.preHooks = Optional.ofNullable(backup.getSpec().hooks())
                .map(Backup.Hooks::pre)
                .orElse(List.of());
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
    List<String> copyFiles(SelectedVolume volume, VolumeClone clone, Duration patience) {
        streamsLeft--;
        DataPath path = volume.path();
        Optional<Pod> workload = pods.using(path.namespace(), path.name());
        return copy(volume, clone.dataMover(image(volume), workload.orElse(null)), workload, false, patience);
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
        return Disruptions.retry(
                () -> copyOnce(volume, wanted, workload, live, patience),
                () -> !volume.path().equals(lastStream));
    }

    private List<String> copyOnce(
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

        if (streamsLeft == 0 && meter.current().totalBytes() == null) {
            size(pod).ifPresent(bytes -> meter.expect(meter.current().bytesDone() + bytes));
        }
        Tar tar = files.tar();
        LiveDatabases databases = live ? files.watchDatabases() : null;
        if (databases != null
                && preHooks.stream().noneMatch(hook -> hook.namespaceOr(home).equals(path.namespace()))) {
            databases.server().ifPresent(file -> {
                throw databaseInUse(path, "contains the files of a running database (%s)".formatted(file));
            });
        }
        List<String> warnings = new ArrayList<>(files.archive(tar, data -> add(data, path)));
        Optional<String> written = databases == null ? Optional.empty() : databases.written();
        written.ifPresent(file -> warnings.add(
                "the database file %s was written while it was copied, and may be corrupt".formatted(file)));
        VolumeArchive archive = new VolumeArchive(tar, image(volume), user, warnings);
        describe(path, ((ObjectNode) api.toTree(volume.settings())).set(VolumeArchive.FIELD, api.toTree(archive)));
        if (written.isPresent()) {
            throw databaseInUse(
                    path, "contains a database that was written while it was copied (%s)".formatted(written.get()));
        }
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

    private static BackupException databaseInUse(DataPath path, String problem) {
        return new BackupException(
                "DatabaseInUse",
                "PVC %s/%s %s: back it up with a dump command or from a snapshot, or freeze it with a pre hook"
                        .formatted(path.namespace(), path.name(), problem));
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
        lastStream = path;
        writing = true;
        run.add(path.data(), meter.counting(output));
    }

    private void describe(DataPath path, JsonNode how) {
        writing = true;
        run.add(path.description(), ObjectJson.write(how));
        writing = false;
    }
}
