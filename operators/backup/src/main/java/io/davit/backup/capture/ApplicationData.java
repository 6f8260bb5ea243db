package io.davit.backup.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.copies.BackupException;
import io.davit.copies.command.OwnPod;
import io.davit.copies.command.OwnPods;
import io.davit.copies.command.PodContainer;
import io.davit.copies.command.Pods;
import io.davit.copies.command.RunningCommand;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Backup.Volume;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.repository.RunWriter;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Copies the files of volumes, and what commands write. */
final class ApplicationData {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** What PostgreSQL, MySQL and MongoDB have in their directories. */
    private static final String DATABASES =
            "PG_VERSION ibdata1 WiredTiger */PG_VERSION */ibdata1 */WiredTiger */*/PG_VERSION";

    private final KubernetesClient client;
    private final ApiClient api;

    private final Snapshots storage;

    ApplicationData(KubernetesClient client, ApiClient api) {
        this.client = client;
        this.api = api;

        this.storage = new Snapshots(client, api);
    }

    /** @param home the namespace of the Backup */
    void copy(Command command, String home, RunWriter run) {
        String namespace = Objects.requireNonNullElse(command.namespace(), home);
        DataPath path = new DataPath(DataPath.COMMANDS, namespace, command.name());
        Pods pods = new Pods(client, run.id().toString());
        String image = command.image();
        if (image == null) {
            Pod pod = pods.ready(namespace, Objects.requireNonNull(command.podSelector()), Duration.ZERO);
            stream(Pods.place(pod, command.container()), command.dump(), path, run);
        } else {
            List<io.fabric8.kubernetes.api.model.EnvVar> environment =
                    Objects.requireNonNullElse(command.env(), List.of());
            try (OwnPod pod = pods.start(OwnPods.withImage(namespace, image, environment), PATIENCE)) {
                stream(pod.place(), command.dump(), path, run);
            }
        }
        run.add(path.description(), ObjectJson.write(api.valueTree(command)));
    }

    /** @param snapshots gets the one that was made, as soon as it is there; none if the run has the files */
    void copy(Volume volume, String home, RunWriter run, Consumer<String> snapshots) {
        String namespace = Objects.requireNonNullElse(volume.namespace(), home);
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(volume.claimName())
                .get();
        if (claim == null) {
            throw new BackupException(
                    "VolumeNotFound",
                    "there is no PersistentVolumeClaim %s/%s".formatted(namespace, volume.claimName()));
        }
        DataPath path = new DataPath(DataPath.VOLUMES, namespace, volume.claimName());
        ObjectNode how = (ObjectNode) api.valueTree(volume);
        Optional<String> snapshotClass = storage.classOf(claim);
        if (snapshotClass.isPresent()) {
            ObjectNode taken = storage.take(claim, snapshotClass.get(), home, run.id());
            snapshots.accept(taken.path("content").asText());
            how.set("snapshot", taken);
        } else {
            copyFiles(claim, volume, path, run);
        }
        run.add(path.description(), ObjectJson.write(how));
    }

    private void copyFiles(PersistentVolumeClaim claim, Volume volume, DataPath path, RunWriter run) {
        if ("Block".equals(claim.getSpec().getVolumeMode())) {
            throw new BackupException(
                    "BlockVolume",
                    "%s/%s is a block device without files: back up its data with a command"
                            .formatted(path.namespace(), path.name()));
        }
        Pods pods = new Pods(client, run.id().toString());
        Pod user = pods.using(path.namespace(), path.name()).orElse(null);
        // Many volumes can be on one node only.
        String node = user == null ? null : user.getSpec().getNodeName();
        Pod wanted = OwnPods.withVolume(path.namespace(), volume.image(), path.name(), true, node);
        try (OwnPod pod = pods.start(wanted, PATIENCE)) {
            if (node != null) {
                refuseDatabase(pod.place(), path);
            }
            stream(pod.place(), List.of("tar", "-C", OwnPods.FILES, "-cf", "-", "."), path, run);
        }
    }

    /** Files of a database that changes them meanwhile do not fit together: nobody should rely on such a copy. */
    private void refuseDatabase(PodContainer place, DataPath path) {
        List<String> look =
                List.of("sh", "-c", "cd " + OwnPods.FILES + " && ls -d " + DATABASES + " 2>/dev/null; true");
        try (RunningCommand running = RunningCommand.start(client, place, look, false)) {
            String found = new String(running.output().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!found.isEmpty()) {
                throw new BackupException(
                        "DatabaseInUse",
                        "%s/%s has the files of a database that is running (%s): back it up with a command that dumps it"
                                .formatted(
                                        path.namespace(),
                                        path.name(),
                                        found.lines().findFirst().orElse("")));
            }
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }

    private void stream(PodContainer place, List<String> command, DataPath path, RunWriter run) {
        try (RunningCommand running = RunningCommand.start(client, place, command, false)) {
            PushbackInputStream output = new PushbackInputStream(running.output());
            int first = output.read();
            if (first < 0) {
                throw new BackupException(
                        "Empty",
                        path + ": the command has written nothing, and an empty copy would count as a good one");
            }
            output.unread(first);
            run.add(path.data(), output);
        } catch (IOException e) {
            throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
        }
    }
}
