package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Makes the CSI snapshots of a run available to the PVCs that are restored from them.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/volume-snapshots/#static">Pre-provisioned snapshots</a>
 */
public final class SnapshotRestorer {

    static final String SNAPSHOT_NAME_PREFIX = "davit-";

    private static final String STORAGE_REQUEST_POINTER = "/spec/resources/requests/storage";
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(30);

    /** The snapshot controller retries after an error, and clears it if that succeeds. */
    private static final Duration ERROR_TIMEOUT = Duration.ofSeconds(30);

    private final ClusterClient api;

    SnapshotRestorer(ClusterClient api) {
        this.api = api;
    }

    /** Returns whether a restored PVC has yet to be provisioned from the snapshot of this VolumeSnapshotContent. */
    public static boolean hasPendingPvc(ClusterClient api, String content) {
        JsonNode handle = new SnapshotRestorer(api)
                .getOrEmpty(VolumeSnapshots.contentPath(content))
                .at("/status/snapshotHandle");
        if (handle.isMissingNode()) {
            return false;
        }
        String imported = VolumeSnapshots.contentsPath().listUrl() + "?labelSelector="
                + URLEncoder.encode(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL + "=true", StandardCharsets.UTF_8);
        return api.read(imported, JsonNode.class)
                .path("items")
                .valueStream()
                .filter(each -> each.at("/spec/source/snapshotHandle").equals(handle))
                .map(each -> each.at("/spec/volumeSnapshotRef"))
                .anyMatch(snapshot -> api.list(
                                PersistentVolumeClaim.class,
                                snapshot.path("namespace").asText())
                        .anyMatch(pvc -> !VolumeBinding.isBound(pvc)
                                && pvc.getSpec().getDataSource() != null
                                && pvc.getSpec()
                                        .getDataSource()
                                        .getName()
                                        .equals(snapshot.path("name").asText())));
    }

    /** Returns the snapshot's {@code restoreSize}, which earlier releases did not record; zero if it is unknown. */
    Quantity restoreSize(JsonNode record) {
        return new Quantity((record.has("size")
                        ? record.path("size")
                        : getOriginalContent(record).at("/status/restoreSize"))
                .asText("0"));
    }

    /** Raises a PVC's request, because the provisioner rejects a volume that is smaller than its snapshot. */
    static void ensureMinStorageRequest(ObjectNode pvc, Quantity size) {
        if (size.compareTo(new Quantity(pvc.at(STORAGE_REQUEST_POINTER).asText("0"))) > 0) {
            pvc.withObject("/spec/resources/requests").put("storage", size.toString());
        }
    }

    /** Gives a backed-up PVC the request of the live one if a restore has raised that. */
    static void keepExpandedStorageRequest(JsonNode live, ObjectNode pvc) {
        if (live.at("/spec/dataSource/name").asText().startsWith(SNAPSHOT_NAME_PREFIX)) {
            ensureMinStorageRequest(
                    pvc, new Quantity(live.at(STORAGE_REQUEST_POINTER).asText("0")));
        }
    }

    /** Returns whether this cluster took the snapshot in this namespace. The record is untrusted. */
    boolean wasTakenInThisCluster(JsonNode record, String namespace) {
        JsonNode originalSnapshot = getOriginalContent(record);
        String handle = record.path("handle").asText();
        return !handle.isEmpty()
                && originalSnapshot.at("/status/snapshotHandle").asText().equals(handle)
                && originalSnapshot.at("/spec/driver").equals(record.path("driver"))
                && originalSnapshot
                        .at("/spec/volumeSnapshotRef/namespace")
                        .asText()
                        .equals(namespace);
    }

    /** Creates the VolumeSnapshot that the PVC references, and waits until the driver confirms that it has the data. */
    void restore(JsonNode record, PersistentVolumeClaim pvc) {
        String namespace = pvc.getMetadata().getNamespace();
        String name = pvc.getSpec().getDataSource().getName();
        ObjectPath snapshot = VolumeSnapshots.snapshotPath(namespace, name);
        ObjectPath content = VolumeSnapshots.contentPath(name);
        ObjectNode desiredContent = newLabeledObject("VolumeSnapshotContent", content);
        ObjectNode spec = desiredContent.withObject("/spec");
        spec.put("deletionPolicy", "Retain").put("driver", record.path("driver").asText());
        spec.put("volumeSnapshotClassName", record.path("class").asText());
        if (record.has("mode")) {
            spec.put("sourceVolumeMode", record.path("mode").asText());
        }
        spec.putObject("source").put("snapshotHandle", record.path("handle").asText());
        spec.putObject("volumeSnapshotRef").put("namespace", namespace).put("name", snapshot.name());
        createIfAbsent(content, desiredContent);
        ObjectNode desired = newLabeledObject("VolumeSnapshot", snapshot);
        desired.withObject("/spec")
                .put("volumeSnapshotClassName", record.path("class").asText())
                .putObject("source")
                .put("volumeSnapshotContentName", content.name());
        createIfAbsent(snapshot, desired);
        awaitReady(snapshot, content);
    }

    private void awaitReady(ObjectPath snapshot, ObjectPath content) {
        long start = System.nanoTime();
        long withoutError = start;
        while (true) {
            JsonNode status = api.read(snapshot.url(), JsonNode.class).path("status");
            if (status.path("readyToUse").asBoolean()) {
                return;
            }
            String error = status.at("/error/message")
                    .asText(getOrEmpty(content).at("/status/error/message").asText());
            long now = System.nanoTime();
            withoutError = error.isEmpty() ? now : withoutError;
            if (now - start > READY_TIMEOUT.toNanos() || now - withoutError > ERROR_TIMEOUT.toNanos()) {
                throw new BackupException(
                        "SnapshotFailed",
                        "its snapshot is not available in the storage system: %s is not ready: %s"
                                .formatted(snapshot, error.isEmpty() ? "see the CSI driver's log" : error));
            }
            ClusterObjectClient.sleep(500);
        }
    }

    /** Waits until the PVC has a volume of its own. */
    void awaitBound(String namespace, String pvc) {
        long end = System.nanoTime() + READY_TIMEOUT.toNanos();
        while (api.get(PersistentVolumeClaim.class, namespace, pvc)
                .filter(VolumeBinding::isBound)
                .isEmpty()) {
            if (System.nanoTime() > end) {
                throw new BackupException(
                        "SnapshotFailed",
                        "PVC %s/%s is still pending, and the cluster that took its snapshot may delete that: start a pod that mounts the PVC"
                                .formatted(namespace, pvc));
            }
            ClusterObjectClient.sleep(500);
        }
    }

    private JsonNode getOriginalContent(JsonNode record) {
        return getOrEmpty(VolumeSnapshots.contentPath(record.path("content").asText()));
    }

    private JsonNode getOrEmpty(ObjectPath path) {
        try {
            return api.read(path.url(), JsonNode.class);
        } catch (KubernetesClientException e) {
            if (e.getCode() != ClusterObjectClient.HTTP_NOT_FOUND) {
                throw e;
            }
            return ObjectJson.newObject();
        }
    }

    private static ObjectNode newLabeledObject(String kind, ObjectPath path) {
        ObjectNode object = ObjectJson.newObject();
        object.put("apiVersion", VolumeSnapshots.API_VERSION).put("kind", kind);
        object.withObject("/metadata")
                .put("name", path.name())
                .putObject("labels")
                .put(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL, "true");
        return object;
    }

    private void createIfAbsent(ObjectPath path, ObjectNode object) {
        try {
            api.send("POST", path.listUrl(), "application/json", object, JsonNode.class);
        } catch (KubernetesClientException e) {
            if (e.getCode() != ClusterObjectClient.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
