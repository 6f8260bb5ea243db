package io.davit.backup.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.VolumeArchive;
import io.davit.copies.BackupException;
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
import io.davit.crds.backup.Backup.Volume;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Backs up the files of volumes and the output of commands. */
final class DataCapture {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Marker files in the data directories of PostgreSQL, MySQL and MongoDB. */
    private static final String DATABASES =
            "PG_VERSION ibdata1 WiredTiger */PG_VERSION */ibdata1 */WiredTiger */*/PG_VERSION";

    private final KubernetesClient client;
    private final ClusterClient api;
    private final DataMover mover;
    private final CsiSnapshotter storage;

    DataCapture(KubernetesClient client, ClusterClient api, DataMover mover) {
        this.client = client;
        this.api = api;
        this.mover = mover;
        this.storage = new CsiSnapshotter(client, api);
    }

    /**
     * @param home the Backup's namespace
     */
    void copy(Command command, String home, RunWriter run) {
        String namespace = Objects.requireNonNullElse(command.namespace(), home);
        DataPath path = new DataPath(DataPath.COMMANDS, namespace, command.name());
        ExecPods pods = pods(home, run);
        String image = command.image();
        if (image == null) {
            Pod pod = pods.ready(namespace, Objects.requireNonNull(command.podSelector()), Duration.ZERO);
            stream(ExecPods.container(pod, command.container()), command.dump(), path, run);
        } else {
            List<io.fabric8.kubernetes.api.model.EnvVar> environment =
                    Objects.requireNonNullElse(command.env(), List.of());
            try (HelperPod pod =
                    pods.start(HelperPodSpecs.withImage(namespace, image, environment), PodUser.NOBODY, PATIENCE)) {
                stream(pod.container(), command.dump(), path, run);
            }
        }
        run.add(path.description(), ObjectJson.write(api.toTree(command)));
    }

    private ExecPods pods(String home, RunWriter run) {
        return new ExecPods(
                client,
                run.id().unqualified().toString(),
                new ExecPods.Requester("BackupRun", home, run.id().unqualified().name()),
                mover);
    }

    /**
     * Backs up a volume and returns warnings about files that were not backed up exactly.
     *
     * @param snapshots receives the volume snapshot as soon as it exists; not called if the files are copied
     */
    List<String> copy(Volume volume, String home, RunWriter run, Consumer<String> snapshots) {
        String namespace = Objects.requireNonNullElse(volume.namespace(), home);
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(volume.claimName())
                .get();
        if (claim == null) {
            throw new BackupException(
                    "VolumeNotFound",
                    "PersistentVolumeClaim %s/%s does not exist".formatted(namespace, volume.claimName()));
        }
        DataPath path = new DataPath(DataPath.VOLUMES, namespace, volume.claimName());
        ObjectNode how = (ObjectNode) api.toTree(volume);
        List<String> warnings = List.of();
        Optional<String> snapshotClass = storage.classOf(claim);
        if (snapshotClass.isPresent()) {
            ObjectNode taken =
                    storage.take(claim, snapshotClass.get(), home, run.id().unqualified());
            snapshots.accept(taken.path("content").asText());
            how.set("snapshot", taken);
        } else {
            try {
                VolumeArchive archive =
                        copyFiles(claim, mover.imageFor(volume.image(), volume.image()), path, pods(home, run), run);
                how.set(VolumeArchive.FIELD, api.toTree(archive));
                warnings = archive.warnings();
            } catch (IOException e) {
                throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
            }
        }
        run.add(path.description(), ObjectJson.write(how));
        return warnings.stream().map(warning -> path + ": " + warning).toList();
    }

    private VolumeArchive copyFiles(
            PersistentVolumeClaim claim, String image, DataPath path, ExecPods pods, RunWriter run) throws IOException {
        if ("Block".equals(claim.getSpec().getVolumeMode())) {
            throw new BackupException(
                    "BlockVolume",
                    "PVC %s/%s is a raw block volume: back up its data with a command"
                            .formatted(path.namespace(), path.name()));
        }
        Optional<Pod> workload = pods.using(path.namespace(), path.name());
        if (workload.isPresent() && claim.getSpec().getAccessModes().contains("ReadWriteOncePod")) {
            throw inUse(path, workload.get());
        }
        Pod wanted = HelperPodSpecs.withVolume(path.namespace(), image, path.name(), true, workload.orElse(null));
        PodUser user = workload.flatMap(pod -> PodUser.of(pod, path.name())).orElse(null);
        boolean live = workload.filter(pod -> !ExecPods.isOwn(pod)).isPresent();
        try (VolumeFiles files = new VolumeFiles(
                client, pods.start(wanted, Objects.requireNonNullElse(user, PodUser.NOBODY), PATIENCE))) {
            if (user != null) {
                return archive(files, image, user, live, path, run);
            }
            user = files.owner().orElse(null);
            if (files.isRoot() || user == null) {
                return archive(files, image, files.isRoot() ? user : PodUser.NOBODY, live, path, run);
            }
        }
        // Without root, only the files' owner is guaranteed to have read access.
        try (VolumeFiles files = new VolumeFiles(client, pods.start(wanted, user, PATIENCE))) {
            return archive(files, image, user, live, path, run);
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

    private static VolumeArchive archive(
            VolumeFiles files, String image, @Nullable PodUser user, boolean live, DataPath path, RunWriter run)
            throws IOException {
        if (live) {
            refuseDatabase(files, path);
        }
        Tar tar = files.tar();
        return new VolumeArchive(tar, image, user, files.archive(tar, archive -> add(archive, path, run)));
    }

    /** Rejects the volume of a running database, because a copy of its files would be inconsistent. */
    private static void refuseDatabase(VolumeFiles files, DataPath path) throws IOException {
        Optional<String> found = files.find(DATABASES);
        if (found.isPresent()) {
            throw new BackupException(
                    "DatabaseInUse",
                    "PVC %s/%s contains the files of a running database (%s): back it up with a dump command"
                            .formatted(path.namespace(), path.name(), found.get()));
        }
    }

    private void stream(PodContainer place, List<String> command, DataPath path, RunWriter run) {
        try (RunningCommand running = RunningCommand.start(client, place, command, false)) {
            add(running.output(), path, run);
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }

    private static void add(InputStream data, DataPath path, RunWriter run) throws IOException {
        PushbackInputStream output = new PushbackInputStream(data);
        int first = output.read();
        if (first < 0) {
            throw new BackupException(
                    "Empty", path + ": the command produced no output, and empty backups are rejected");
        }
        output.unread(first);
        run.add(path.data(), output);
    }
}
