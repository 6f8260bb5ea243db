package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.copies.BackupException;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;

/**
 * Takes CSI volume snapshots.
 *
 * <p>Only the VolumeSnapshotContent is kept, with the {@code Retain} policy, so that the snapshot survives the deletion
 * of its namespace. It is deleted when its run is {@linkplain #release released}.
 */
final class CsiSnapshotter {

    private static final String JSON = "application/json";
    private static final String MERGE = "application/merge-patch+json";
    private static final String DEFAULT = "snapshot.storage.kubernetes.io/is-default-class";
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final int NOT_FOUND = 404;

    private final KubernetesClient client;
    private final ClusterClient api;

    CsiSnapshotter(KubernetesClient client, ClusterClient api) {
        this.client = client;
        this.api = api;
    }

    /** Returns the VolumeSnapshotClass for a PVC; empty if its driver has none. */
    Optional<String> classOf(PersistentVolumeClaim claim) {
        String name = claim.getSpec().getStorageClassName();
        StorageClass storage = name == null || name.isEmpty()
                ? null
                : client.storage().v1().storageClasses().withName(name).get();
        if (storage == null) {
            return Optional.empty();
        }
        try {
            JsonNode classes = api.read(VolumeSnapshots.classes().listUrl(), JsonNode.class)
                    .path("items");
            return StreamSupport.stream(classes.spliterator(), false)
                    .filter(each -> each.path("driver").asText().equals(storage.getProvisioner()))
                    .min(Comparator.comparing((JsonNode each) -> !isDefault(each))
                            .thenComparing(CsiSnapshotter::name))
                    .map(CsiSnapshotter::name);
        } catch (KubernetesClientException e) {
            if (e.getCode() == NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean isDefault(JsonNode snapshotClass) {
        return snapshotClass
                .path("metadata")
                .path("annotations")
                .path(DEFAULT)
                .asText()
                .equals("true");
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asText();
    }

    /**
     * Takes a snapshot.
     *
     * @param home the namespace of the Backup; only runs of that namespace may release the snapshot
     * @param run the run that owns the snapshot, which must be {@linkplain UncommittedSnapshots#settle settled} when the
     *     run completes
     * @return the record needed to restore and release the snapshot
     */
    ObjectNode take(PersistentVolumeClaim claim, String snapshotClass, String home, RunId run) {
        String namespace = claim.getMetadata().getNamespace();
        ObjectPath path = VolumeSnapshots.snapshot(namespace, "davit-" + UUID.randomUUID());
        ObjectNode wanted = ObjectJson.object();
        wanted.put("apiVersion", VolumeSnapshots.API_VERSION).put("kind", "VolumeSnapshot");
        wanted.withObject("/metadata").put("name", path.name());
        mark(wanted, "true", run);
        wanted.withObject("/spec")
                .put("volumeSnapshotClassName", snapshotClass)
                .putObject("source")
                .put("persistentVolumeClaimName", claim.getMetadata().getName());
        api.send("POST", path.listUrl(), JSON, wanted, JsonNode.class);
        try {
            ObjectPath content = VolumeSnapshots.content(awaitReady(path));
            ObjectNode kept = ObjectJson.object();
            mark(kept, home, run);
            kept.withObject("/spec").put("deletionPolicy", "Retain");
            JsonNode retained = api.send("PATCH", content.url(), MERGE, kept, JsonNode.class);
            ObjectNode record = ObjectJson.object();
            record.put("content", content.name());
            record.put("class", snapshotClass);
            record.put("driver", retained.path("spec").path("driver").asText());
            record.put("handle", retained.path("status").path("snapshotHandle").asText());
            if (retained.path("spec").has("sourceVolumeMode")) {
                record.put(
                        "mode", retained.path("spec").path("sourceVolumeMode").asText());
            }
            return record;
        } finally {
            delete(api, path);
        }
    }

    private static void mark(ObjectNode object, String label, RunId run) {
        object.withObject("/metadata/labels").put(VolumeSnapshots.LABEL, label);
        object.withObject("/metadata/annotations").put(VolumeSnapshots.UNSETTLED, run.toString());
    }

    /**
     * @return the name of the VolumeSnapshotContent
     */
    private String awaitReady(ObjectPath snapshot) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            JsonNode status = api.read(snapshot.url(), JsonNode.class).path("status");
            if (status.path("readyToUse").asBoolean()) {
                return status.path("boundVolumeSnapshotContentName").asText();
            }
            String error = status.path("error").path("message").asText();
            if (System.nanoTime() > end) {
                throw new BackupException(
                        "SnapshotFailed",
                        "%s is not ready after %s: %s"
                                .formatted(snapshot, PATIENCE, error.isEmpty() ? "see the CSI driver's log" : error));
            }
            try {
                TimeUnit.MILLISECONDS.sleep(500);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BackupException("Interrupted", "interrupted while taking a volume snapshot", e);
            }
        }
    }

    /**
     * Deletes the snapshot, unless it belongs to a Backup in another namespace: the backup that references it is
     * untrusted.
     *
     * @param home the namespace of the Backup
     */
    static void release(ClusterClient api, String content, String home) {
        ObjectPath path = VolumeSnapshots.content(content);
        ObjectNode released = ObjectJson.object();
        released.withObject("/spec").put("deletionPolicy", "Delete");
        toTheEnd(() -> {
            JsonNode labels =
                    api.read(path.url(), JsonNode.class).path("metadata").path("labels");
            if (labels.path(VolumeSnapshots.LABEL).asText().equals(home)) {
                api.send("PATCH", path.url(), MERGE, released, JsonNode.class);
                delete(api, path);
            }
        });
    }

    static void delete(ClusterClient api, ObjectPath path) {
        toTheEnd(() -> api.send("DELETE", path.url(), JSON, null));
    }

    /**
     * Sends a request uninterruptibly and ignores a missing object. An interrupt would cancel it and leak the snapshot.
     */
    private static void toTheEnd(Runnable request) {
        boolean interrupted = Thread.interrupted();
        try {
            request.run();
        } catch (KubernetesClientException e) {
            if (e.getCode() != NOT_FOUND) {
                throw e;
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
