package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Finds the class of CSI volume snapshots, and deletes them. {@link PendingSnapshot} takes one.
 *
 * <p>Only the VolumeSnapshotContent is kept, with the {@code Retain} policy, so that the snapshot survives the deletion
 * of its namespace. It is deleted when its run is {@linkplain #deleteSnapshotContent released}.
 */
final class CsiSnapshotter {

    static final String JSON_MEDIA_TYPE = "application/json";
    static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";
    private static final String DEFAULT_CLASS_ANNOTATION = "snapshot.storage.kubernetes.io/is-default-class";
    private static final int HTTP_NOT_FOUND = 404;

    private final KubernetesClient client;
    private final ClusterClient api;

    CsiSnapshotter(KubernetesClient client, ClusterClient api) {
        this.client = client;
        this.api = api;
    }

    /**
     * Returns the VolumeSnapshotClass for a PVC; empty if its driver has none.
     *
     * @param preferred the classes that take precedence over their driver's default
     */
    Optional<String> findSnapshotClass(PersistentVolumeClaim pvc, List<String> preferred) {
        String name = pvc.getSpec().getStorageClassName();
        StorageClass storage = name == null || name.isEmpty()
                ? null
                : client.storage().v1().storageClasses().withName(name).get();
        if (storage == null) {
            return Optional.empty();
        }
        try {
            JsonNode classes = api.read(VolumeSnapshots.classesPath().listUrl(), JsonNode.class)
                    .path("items");
            for (String desired : preferred) {
                if (classes.valueStream().noneMatch(each -> objectName(each).equals(desired))) {
                    throw new BackupException(
                            "SnapshotClassNotFound",
                            "spec.snapshots.classNames: VolumeSnapshotClass %s does not exist".formatted(desired));
                }
            }
            return StreamSupport.stream(classes.spliterator(), false)
                    .filter(each -> each.path("driver").asText().equals(storage.getProvisioner()))
                    .min(Comparator.comparing((JsonNode each) -> !preferred.contains(objectName(each)))
                            .thenComparing(each -> !isDefault(each))
                            .thenComparing(CsiSnapshotter::objectName))
                    .map(CsiSnapshotter::objectName);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean isDefault(JsonNode snapshotClass) {
        return snapshotClass
                .path("metadata")
                .path("annotations")
                .path(DEFAULT_CLASS_ANNOTATION)
                .asText()
                .equals("true");
    }

    private static String objectName(JsonNode object) {
        return object.path("metadata").path("name").asText();
    }

    /**
     * Deletes the snapshot, unless it belongs to a Backup in another namespace: the backup that references it is
     * untrusted.
     *
     * @param backupNamespace the namespace of the Backup
     */
    static void deleteSnapshotContent(ClusterClient api, String contentName, String backupNamespace) {
        ObjectPath path = VolumeSnapshots.contentPath(contentName);
        ObjectNode released = ObjectJson.newObject();
        released.withObject("/spec").put("deletionPolicy", "Delete");
        sendUninterruptibly(() -> {
            JsonNode labels =
                    api.read(path.url(), JsonNode.class).path("metadata").path("labels");
            if (labels.path(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL).asText().equals(backupNamespace)) {
                api.send("PATCH", path.url(), MERGE_PATCH_MEDIA_TYPE, released, JsonNode.class);
                delete(api, path);
            }
        });
    }

    /** Deletes a VolumeSnapshot, and the clone that it owns. */
    static void deleteWithClone(ClusterClient api, ObjectPath snapshot, String uid) {
        try {
            sendUninterruptibly(() -> VolumeClone.delete(api, snapshot, uid));
        } finally {
            delete(api, snapshot);
        }
    }

    private static void delete(ClusterClient api, ObjectPath path) {
        sendUninterruptibly(() -> api.send("DELETE", path.url(), JSON_MEDIA_TYPE, null));
    }

    /**
     * Sends a request uninterruptibly and ignores a missing object. An interrupt would cancel it and leak the snapshot.
     */
    static void sendUninterruptibly(Runnable request) {
        boolean interrupted = Thread.interrupted();
        try {
            request.run();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_NOT_FOUND) {
                throw e;
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
