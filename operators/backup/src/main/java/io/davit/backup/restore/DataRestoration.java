package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.backup.restore.Tally.Done;
import io.davit.copies.BackupException;
import io.davit.copies.Trouble;
import io.davit.copies.command.OwnPod;
import io.davit.copies.command.OwnPods;
import io.davit.copies.command.PodContainer;
import io.davit.copies.command.Pods;
import io.davit.copies.command.RunningCommand;
import io.davit.crds.backup.Backup.Command;
import io.davit.crds.backup.Backup.Volume;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.repository.Entry;
import io.davit.repository.RunReader;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Restores the files of volumes, and runs the commands that read what others have written.
 *
 * <p>What is in use is not overwritten unless the policy says so: files go into claims that the restore has made, and commands read in pods that
 * have started since.
 */
final class DataRestoration {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ApiClient api;
    private final Pods pods;
    private final RunReader run;
    private final Map<String, Entry> entries;
    private final Choice choice;
    private final Tally tally;
    private final boolean dryRun;

    DataRestoration(
            KubernetesClient client,
            ApiClient api,
            Pods pods,
            RunReader run,
            Map<String, Entry> entries,
            Choice choice,
            Tally tally,
            boolean dryRun) {
        this.client = client;
        this.api = api;
        this.pods = pods;
        this.run = run;
        this.entries = entries;
        this.choice = choice;
        this.tally = tally;
        this.dryRun = dryRun;
    }

    void volumes(List<DataPath> data) {
        for (DataPath path : data) {
            if (path.kind().equals(DataPath.VOLUMES)) {
                tally.begin("restores " + path);
                attempt(path, () -> volume(path));
            }
        }
    }

    /** @param before which an earlier call has restored already */
    void commands(List<DataPath> data, Restore restore) {
        Restore.Status before = restore.getStatus();
        Set<String> done = before == null || before.changes() == null
                ? Set.of()
                : before.changes().stream()
                        .filter(change -> change.action().equals(Done.Restored.name()))
                        .map(Restore.Change::object)
                        .collect(Collectors.toSet());
        String created = restore.getMetadata().getCreationTimestamp();
        Instant began = created == null ? Instant.now() : Instant.parse(created);
        for (DataPath path : data) {
            if (path.kind().equals(DataPath.COMMANDS)) {
                if (done.contains(path.toString())) {
                    tally.add(path.toString(), Done.Restored, "");
                } else {
                    tally.begin("restores " + path);
                    attempt(path, () -> command(path, began));
                }
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private void attempt(DataPath path, Work work) {
        try {
            work.run();
        } catch (IOException | BackupException | KubernetesClientException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new BackupException("Interrupted", "interrupted while " + path + " was restored", e);
            }
            tally.add(path.toString(), Done.Failed, Trouble.describe(e));
        }
    }

    private void volume(DataPath path) throws IOException {
        String namespace = choice.mapped(path.namespace());
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(path.name())
                .get();
        if (claim == null) {
            tally.add(
                    path.toString(),
                    dryRun ? Done.Restored : Done.Failed,
                    dryRun ? "" : "there is no claim for its files: make it, or restore it with them");
            return;
        }
        boolean awaits = awaitsFiles(claim);
        if (!awaits && choice.policyOfData(path.kind()) != ConflictPolicy.Recreate) {
            tally.add(
                    path.toString(),
                    Done.Skipped,
                    "the claim was there, so its files stay as they are: delete it first,"
                            + " or set conflictPolicies: {volumes: Recreate}");
            return;
        }
        if (!dryRun) {
            writeFiles(path, claim, awaits);
        }
        tally.add(path.toString(), Done.Restored, "");
    }

    /** Whether it was made for the files of this very run. After a failure of another one its pods may have written since. */
    private boolean awaitsFiles(PersistentVolumeClaim claim) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        return annotations != null && run.run().id().name().equals(annotations.get(OwnFields.AWAITS_FILES));
    }

    private void writeFiles(DataPath path, PersistentVolumeClaim claim, boolean empty) throws IOException {
        String namespace = claim.getMetadata().getNamespace();
        JsonNode snapshot = how(path, JsonNode.class).path("snapshot");
        if (!snapshot.isMissingNode()) {
            if (!empty || claim.getSpec().getDataSource() == null) {
                throw new IOException("a snapshot is restored into new claims only: delete the claim first");
            }
            if (!choice.namespaces().isEmpty()) {
                requireOwn(snapshot, path);
            }
            makeSnapshot(snapshot, namespace, claim.getSpec().getDataSource().getName());
            markRestored(namespace, path.name());
            return;
        }
        Volume how = how(path, Volume.class);
        Pod wanted = OwnPods.withVolume(namespace, how.image(), path.name(), false, null);
        try (OwnPod pod = pods.start(wanted, PATIENCE)) {
            if (!empty) {
                feed(pod.place(), List.of("sh", "-c", "cd " + OwnPods.FILES + " && rm -rf ./* ./.[!.]* ./..?*"), null);
            }
            feed(pod.place(), List.of("tar", "-C", OwnPods.FILES, "-xf", "-"), path);
        }
        markRestored(namespace, path.name());
    }

    private void markRestored(String namespace, String claim) {
        client.persistentVolumeClaims().inNamespace(namespace).withName(claim).edit(present -> {
            Objects.requireNonNullElse(present.getMetadata().getAnnotations(), new HashMap<>())
                    .remove(OwnFields.AWAITS_FILES);
            return present;
        });
    }

    /** Anybody may have made the copy: what it says of a snapshot holds only if the cluster says the same. */
    private void requireOwn(JsonNode record, DataPath path) throws IOException {
        ObjectPath content = VolumeSnapshots.content(record.path("content").asText());
        JsonNode known;
        try {
            known = api.read(content.url(), "application/json", JsonNode.class);
        } catch (KubernetesClientException e) {
            if (e.getCode() != ClusterObjects.NOT_FOUND) {
                throw e;
            }
            known = ObjectJson.object();
        }
        JsonNode spec = known.path("spec");
        String handle = record.path("handle").asText();
        if (handle.isEmpty()
                || !known.path("status").path("snapshotHandle").asText().equals(handle)
                || !spec.path("driver").equals(record.path("driver"))
                || !spec.path("volumeSnapshotRef").path("namespace").asText().equals(path.namespace())) {
            throw new IOException(
                    "the cluster does not know its snapshot as one of namespace %s: only a Restore without spec.namespaces brings it back"
                            .formatted(path.namespace()));
        }
    }

    /**
     * Makes the storage's snapshot known again.
     *
     * @param name that the claim waits for
     */
    private void makeSnapshot(JsonNode record, String namespace, String name) {
        ObjectPath snapshot = VolumeSnapshots.snapshot(namespace, name);
        ObjectPath content = VolumeSnapshots.content(name);
        ObjectNode known = labelled("VolumeSnapshotContent", content);
        ObjectNode spec = known.withObject("/spec");
        spec.put("deletionPolicy", "Retain").put("driver", record.path("driver").asText());
        spec.put("volumeSnapshotClassName", record.path("class").asText());
        if (record.has("mode")) {
            spec.put("sourceVolumeMode", record.path("mode").asText());
        }
        spec.putObject("source").put("snapshotHandle", record.path("handle").asText());
        spec.putObject("volumeSnapshotRef").put("namespace", namespace).put("name", snapshot.name());
        create(content, known);
        ObjectNode wanted = labelled("VolumeSnapshot", snapshot);
        wanted.withObject("/spec")
                .put("volumeSnapshotClassName", record.path("class").asText())
                .putObject("source")
                .put("volumeSnapshotContentName", content.name());
        create(snapshot, wanted);
    }

    private static ObjectNode labelled(String kind, ObjectPath path) {
        ObjectNode object = ObjectJson.object();
        object.put("apiVersion", VolumeSnapshots.API_VERSION).put("kind", kind);
        object.withObject("/metadata")
                .put("name", path.name())
                .putObject("labels")
                .put(VolumeSnapshots.LABEL, "true");
        return object;
    }

    private void create(ObjectPath path, ObjectNode object) {
        try {
            api.send("POST", path.listUrl(), "application/json", object, JsonNode.class);
        } catch (KubernetesClientException e) {
            if (e.getCode() != ClusterObjects.CONFLICT) {
                throw e;
            }
        }
    }

    /** Whether a volume's data are a snapshot of its storage. */
    boolean isSnapshot(DataPath path) {
        return how(path, JsonNode.class).has("snapshot");
    }

    private void command(DataPath path, Instant began) throws IOException {
        Command how = how(path, Command.class);
        String namespace = choice.mapped(path.namespace());
        List<String> command = how.restore();
        if (command == null || command.isEmpty()) {
            tally.add(path.toString(), Done.Skipped, "its Backup has no restore command");
            return;
        }
        ConflictPolicy policy = choice.policyOfData(path.kind());
        boolean overwrite = policy == ConflictPolicy.Update || policy == ConflictPolicy.Recreate;
        if (how.podSelector() == null && !overwrite) {
            skip(path, "what is in use there would be overwritten");
        } else if (dryRun) {
            tally.add(path.toString(), Done.Restored, overwrite ? "" : "if its pod is made after the Restore");
        } else if (how.podSelector() != null) {
            Pod pod = pods.ready(namespace, how.podSelector(), PATIENCE);
            if (!overwrite
                    && Instant.parse(pod.getMetadata().getCreationTimestamp()).isBefore(began)) {
                skip(path, "its pod was there before the restore");
                return;
            }
            feed(Pods.place(pod, how.container()), command, path);
            tally.add(path.toString(), Done.Restored, "");
        } else {
            Pod wanted = OwnPods.withImage(
                    namespace, Objects.requireNonNull(how.image()), Objects.requireNonNullElse(how.env(), List.of()));
            try (OwnPod pod = pods.start(wanted, PATIENCE)) {
                feed(pod.place(), command, path);
            }
            tally.add(path.toString(), Done.Restored, "");
        }
    }

    private void skip(DataPath path, String why) {
        tally.add(
                path.toString(),
                Done.Skipped,
                why + ": to restore it all the same, set conflictPolicies: {commands: Update}");
    }

    private <T> T how(DataPath path, Class<T> type) {
        Entry entry = entry(path.description());
        return api.value(ObjectJson.read(entry.path(), run.read(entry)), type);
    }

    private Entry entry(String path) {
        Entry entry = entries.get(path);
        if (entry == null) {
            throw new BackupException("Missing", "the run has no " + path);
        }
        return entry;
    }

    /** @param path whose data the command reads; null for none */
    private void feed(PodContainer place, List<String> command, @Nullable DataPath path) throws IOException {
        try (RunningCommand running = RunningCommand.start(client, place, command, path != null)) {
            if (path != null) {
                try (InputStream data = run.open(entry(path.data()));
                        OutputStream input = running.input()) {
                    data.transferTo(input);
                }
            }
            running.await();
        }
    }
}
