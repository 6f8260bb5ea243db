package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.locations.FailureCause;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the volume snapshots of uncommitted runs. An annotation records the run, because nothing else references the
 * snapshots after a crash.
 */
public final class UncommittedSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(UncommittedSnapshots.class);
    private static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";
    private static final String LABEL_QUERY =
            "?labelSelector=" + VolumeSnapshots.BACKUP_SNAPSHOT_LABEL.replace("/", "%2F");

    private UncommittedSnapshots() {}

    /**
     * @param run the value of the annotation
     */
    private record UncommittedSnapshot(ObjectPath path, String uid, String run, Instant createdAt) {

        boolean isContent() {
            return path.namespace() == null;
        }
    }

    /**
     * Keeps the snapshots that a run references and deletes the others taken for it. The run must not be committed
     * concurrently.
     *
     * @param committedRun empty if the run is not committed
     */
    public static void commitOrDelete(ClusterClient api, RunId id, Optional<Run> committedRun) {
        Set<String> required =
                committedRun.map(BackupCapture::snapshotContentNames).orElse(Set.of());
        listAll(api).filter(each -> each.run().equals(id.toString())).forEach(each -> {
            if (!each.isContent()) {
                deleteTemporary(api, each, () -> true);
            } else if (required.contains(each.path().name())) {
                api.send("PATCH", each.path().url(), MERGE_PATCH_MEDIA_TYPE, removeAnnotationPatch(), JsonNode.class);
            } else {
                CsiSnapshotter.deleteSnapshotContent(api, each.path().name(), BackupCapture.backupNamespace(id));
            }
        });
    }

    /**
     * Deletes the VolumeSnapshots and clones of runs that have ended. They are always temporary: a run references only
     * retained VolumeSnapshotContents.
     *
     * @param isFinished tests the namespace and the name of a BackupRun
     */
    public static void deleteSnapshotsOfFinishedRuns(ClusterClient api, BiPredicate<String, String> isFinished) {
        list(api, VolumeSnapshots.snapshotsPath()).forEach(each -> {
            String[] run = each.run().split("/", -1);
            deleteTemporary(api, each, () -> run.length == 3 && isFinished.test(run[0], run[2]));
        });
    }

    /** Any tenant can annotate a VolumeSnapshot, so a failure must not affect the run that it names. The next cleanup retries. */
    private static void deleteTemporary(ClusterClient api, UncommittedSnapshot snapshot, BooleanSupplier isUnused) {
        try {
            if (isUnused.getAsBoolean()) {
                CsiSnapshotter.deleteWithClone(api, snapshot.path(), snapshot.uid());
            }
        } catch (RuntimeException e) {
            LOG.warn("Could not delete leftover {}: {}", snapshot.path(), FailureCause.describe(e));
        }
    }

    /** Returns the runs of a series that have unsettled VolumeSnapshotContents older than the given time. No tenant can write those. */
    public static Set<RunId> findRunsWithStaleSnapshots(ClusterClient api, String series, Instant before) {
        return list(api, VolumeSnapshots.contentsPath())
                .filter(each -> each.createdAt().isBefore(before))
                .map(UncommittedSnapshot::run)
                .filter(run -> run.startsWith(series + "/"))
                .map(run -> new RunId(series, run.substring(series.length() + 1)))
                .collect(Collectors.toSet());
    }

    private static JsonNode removeAnnotationPatch() {
        return ObjectJson.newObject()
                .set(
                        "metadata",
                        ObjectJson.newObject()
                                .set(
                                        "annotations",
                                        ObjectJson.newObject().putNull(VolumeSnapshots.UNCOMMITTED_ANNOTATION)));
    }

    private static Stream<UncommittedSnapshot> listAll(ClusterClient api) {
        return Stream.of(VolumeSnapshots.snapshotsPath(), VolumeSnapshots.contentsPath())
                .flatMap(kind -> list(api, kind))
                .filter(each -> !each.run().isEmpty());
    }

    /** Returns an empty stream if the cluster does not support volume snapshots. */
    private static Stream<UncommittedSnapshot> list(ClusterClient api, ObjectPath kind) {
        try {
            JsonNode items =
                    api.read(kind.listUrl() + LABEL_QUERY, JsonNode.class).path("items");
            return StreamSupport.stream(items.spliterator(), false).map(item -> {
                JsonNode metadata = item.path("metadata");
                String namespace = metadata.path("namespace").asText();
                return new UncommittedSnapshot(
                        kind.withName(metadata.path("name").asText())
                                .withNamespace(namespace.isEmpty() ? null : namespace),
                        metadata.path("uid").asText(),
                        metadata.path("annotations")
                                .path(VolumeSnapshots.UNCOMMITTED_ANNOTATION)
                                .asText(),
                        Instant.parse(metadata.path("creationTimestamp").asText()));
            });
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Stream.empty();
            }
            throw e;
        }
    }
}
