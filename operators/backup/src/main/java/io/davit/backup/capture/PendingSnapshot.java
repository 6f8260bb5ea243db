package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.crds.backup.Backup;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A CSI volume snapshot of a run in progress. Closing it deletes the VolumeSnapshot and its clone, and also the
 * snapshot in the storage system unless it was {@linkplain #retain retained}.
 */
final class PendingSnapshot implements AutoCloseable {

    private final ClusterClient api;
    private final ObjectPath path;
    private final String uid;
    private final String snapshotClass;
    private final Backup.Snapshots timeouts;
    private final String backupNamespace;
    private final RunId runId;
    private final long createdNanos = System.nanoTime();
    private @Nullable String contentName;
    private boolean retained;

    /**
     * Creates the VolumeSnapshot.
     *
     * @param backupNamespace the namespace of the Backup; only runs of that namespace may release the snapshot
     * @param runId the run that owns the snapshot, which must be
     *     {@linkplain UncommittedSnapshots#commitOrDelete committed or deleted} when the run completes
     */
    PendingSnapshot(
            ClusterClient api,
            PersistentVolumeClaim pvc,
            String snapshotClass,
            Backup.Snapshots timeouts,
            String backupNamespace,
            RunId runId) {
        this.timeouts = timeouts;
        this.api = api;
        this.snapshotClass = snapshotClass;
        this.backupNamespace = backupNamespace;
        this.runId = runId;
        this.path = VolumeSnapshots.snapshotPath(pvc.getMetadata().getNamespace(), "davit-" + UUID.randomUUID());
        ObjectNode desired = newUncommittedObject("true", runId);
        desired.put("apiVersion", VolumeSnapshots.API_VERSION).put("kind", "VolumeSnapshot");
        desired.withObject("/metadata").put("name", path.name());
        desired.withObject("/spec")
                .put("volumeSnapshotClassName", snapshotClass)
                .putObject("source")
                .put("persistentVolumeClaimName", pvc.getMetadata().getName());
        this.uid = api.send("POST", path.listUrl(), CsiSnapshotter.JSON_MEDIA_TYPE, desired, JsonNode.class)
                .at("/metadata/uid")
                .asText();
    }

    private static ObjectNode newUncommittedObject(String label, RunId runId) {
        ObjectNode object = ObjectJson.newObject();
        object.withObject("/metadata/labels").put(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL, label);
        object.withObject("/metadata/annotations").put(VolumeSnapshots.UNCOMMITTED_ANNOTATION, runId.toString());
        return object;
    }

    String name() {
        return path.name();
    }

    String uid() {
        return uid;
    }

    /** Waits until later writes no longer affect the snapshot. The driver may still be uploading it. */
    void awaitCreated() {
        awaitStatus(
                "taken",
                createdNanos,
                Duration.ofSeconds(timeouts.creationTimeoutSeconds()),
                status -> status.hasNonNull("creationTime")
                        || status.path("readyToUse").asBoolean());
    }

    /** Waits until volumes can be created from the snapshot, and returns its status. */
    JsonNode awaitReady() {
        return awaitStatus(
                "ready",
                System.nanoTime(),
                Duration.ofSeconds(timeouts.readyTimeoutSeconds()),
                status -> status.path("readyToUse").asBoolean());
    }

    private JsonNode awaitStatus(String state, long since, Duration timeout, Predicate<JsonNode> condition) {
        while (true) {
            JsonNode snapshot = Disruptions.retry(() -> api.read(path.url(), JsonNode.class));
            if (!snapshot.at("/metadata/uid").asText().equals(uid)) {
                throw new BackupException("SnapshotFailed", path + " was replaced");
            }
            JsonNode status = snapshot.path("status");
            String bound = status.path("boundVolumeSnapshotContentName").asText("");
            if (contentName == null && !bound.isEmpty()) {
                // Whatever the class says, the snapshot must not outlive a run that does not retain it.
                setDeletionPolicy(bound, "Delete");
                contentName = bound;
            }
            if (contentName != null && condition.test(status)) {
                return status;
            }
            if (System.nanoTime() - since > timeout.toNanos()) {
                throw new BackupException(
                        "SnapshotFailed",
                        "%s is not %s after %d seconds (spec.snapshots): %s"
                                .formatted(
                                        path,
                                        state,
                                        timeout.toSeconds(),
                                        status.at("/error/message").asText("see the CSI driver's log")));
            }
            try {
                TimeUnit.MILLISECONDS.sleep(
                        Math.clamp(Duration.ofNanos(System.nanoTime() - since).toMillis() / 10, 250, 5_000));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BackupException("Interrupted", "interrupted while taking a volume snapshot", e);
            }
        }
    }

    private JsonNode setDeletionPolicy(String name, String policy) {
        ObjectNode patch = newUncommittedObject(backupNamespace, runId);
        patch.withObject("/spec").put("deletionPolicy", policy);
        return api.send(
                "PATCH",
                VolumeSnapshots.contentPath(name).url(),
                CsiSnapshotter.MERGE_PATCH_MEDIA_TYPE,
                patch,
                JsonNode.class);
    }

    /** Keeps the VolumeSnapshotContent once it is ready, and returns the record needed to restore and release it. */
    ObjectNode retain() {
        String size = awaitReady().path("restoreSize").asText("0");
        String name = Objects.requireNonNull(contentName);
        JsonNode content = setDeletionPolicy(name, "Retain");
        retained = true;
        ObjectNode record = ObjectJson.newObject();
        record.put("content", name);
        record.put("class", snapshotClass);
        record.put("size", size);
        record.put("driver", content.at("/spec/driver").asText());
        record.put("handle", content.at("/status/snapshotHandle").asText());
        if (content.path("spec").has("sourceVolumeMode")) {
            record.put("mode", content.at("/spec/sourceVolumeMode").asText());
        }
        return record;
    }

    @Override
    public void close() {
        CsiSnapshotter.deleteWithClone(api, path, uid);
        if (contentName != null && !retained) {
            CsiSnapshotter.deleteSnapshotContent(api, contentName, backupNamespace);
        }
    }
}
