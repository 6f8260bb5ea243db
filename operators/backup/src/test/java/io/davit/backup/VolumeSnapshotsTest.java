package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.await.Await;
import io.davit.backup.capture.BackupCapture;
import io.davit.backup.capture.CaptureResult;
import io.davit.backup.capture.UncommittedSnapshots;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.restore.SnapshotRestorer;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.davit.repository.run.RunId;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The test plays the storage's driver. */
@Tag("slow")
class VolumeSnapshotsTest {

    private static final String SNAPSHOT_API_PATH = "/apis/snapshot.storage.k8s.io/v1";
    private static final Instant TOMORROW = Instant.now().plus(Duration.ofDays(1));
    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";

    private static final Backup.Source SNAPSHOT_SOURCE = new Backup.Source(
            null,
            false,
            null,
            null,
            null,
            new Backup.Volume("shop", "files", "busybox", Backup.VolumeMethod.Snapshot, null, null, null),
            null);

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private static void createCrd(ClusterClient api, String kind, String scope) {
        String plural = kind.toLowerCase(java.util.Locale.ROOT) + (kind.endsWith("s") ? "es" : "s");
        send(api, "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", JSON_MEDIA_TYPE, """
                {"metadata":{"name":"%1$s.snapshot.storage.k8s.io","annotations":{"api-approved.kubernetes.io":"unapproved, a test"}},
                 "spec":{"group":"snapshot.storage.k8s.io","scope":"%3$s","names":{"plural":"%1$s","kind":"%2$s"},
                  "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":
                   {"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}""".formatted(
                        plural, kind, scope));
    }

    private static JsonNode send(ClusterClient api, String method, String url, String type, String body) {
        return api.send(method, url, type, ObjectJson.parseNode(body), JsonNode.class);
    }

    private static JsonNode read(ClusterClient api, String url) {
        return api.read(url, JsonNode.class);
    }

    /** Makes the first snapshot that is asked for. */
    private static void completeFirstSnapshot(ClusterClient api) {
        for (int i = 0; i < 600; i++) {
            JsonNode requested = read(api, SNAPSHOT_API_PATH + "/volumesnapshots")
                    .path("items")
                    .path(0);
            if (!requested.isMissingNode()) {
                send(api, "POST", SNAPSHOT_API_PATH + "/volumesnapshotcontents", JSON_MEDIA_TYPE, """
                        {"apiVersion":"snapshot.storage.k8s.io/v1","kind":"VolumeSnapshotContent","metadata":{"name":"made"},
                         "spec":{"driver":"disks.example.com","deletionPolicy":"Delete","volumeSnapshotRef":{"namespace":"shop","name":"a"}},"status":{"snapshotHandle":"snap-7"}}""");
                String name = requested.path("metadata").path("name").asText();
                send(
                        api,
                        "PATCH",
                        SNAPSHOT_API_PATH + "/namespaces/shop/volumesnapshots/" + name,
                        MERGE_PATCH_MEDIA_TYPE,
                        """
                        {"status":{"readyToUse":true,"restoreSize":"2Gi","boundVolumeSnapshotContentName":"made"}}""");
                return;
            }
            CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS))
                    .join();
        }
    }

    /** Restores into a namespace, and gives the imported VolumeSnapshot this status. */
    private static Restore.Status restore(
            ClusterRestorer restorer, ClusterClient api, InMemoryRun run, String namespace, String status) {
        CompletableFuture<Restore.Status> result = CompletableFuture.supplyAsync(
                () -> restorer.restore(restoreInto(namespace), run, _ -> {}), Thread::startVirtualThread);
        updateImportedSnapshot(api, namespace, status, result);
        return result.join();
    }

    private static void updateImportedSnapshot(
            ClusterClient api, String namespace, String status, CompletableFuture<Restore.Status> result) {
        String snapshots = SNAPSHOT_API_PATH + "/namespaces/" + namespace + "/volumesnapshots";
        String name = Await.atMost(Duration.ofMinutes(1))
                .until(() -> read(api, snapshots).at("/items/0/metadata/name").asText(), found -> !found.isEmpty());
        assertThat(result).isNotDone();
        send(api, "PATCH", snapshots + "/" + name, MERGE_PATCH_MEDIA_TYPE, "{\"status\":" + status + "}");
    }

    /** This cluster has no VolumeSnapshotContent of the run, as if another cluster had taken the snapshot. */
    private static void assertForeignSnapshotIsAwaited(ClusterRestorer restorer, ClusterClient api, InMemoryRun run) {
        List<String> progress = new CopyOnWriteArrayList<>();
        CompletableFuture<Restore.Status> result = CompletableFuture.supplyAsync(
                () -> restorer.restore(
                        restoreInto("moved", List.of()),
                        run,
                        status -> progress.add(String.valueOf(status.progress()))),
                Thread::startVirtualThread);
        updateImportedSnapshot(api, "moved", "{\"readyToUse\":true}", result);
        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(progress)
                        .anyMatch(step -> step.contains("waiting until PVC moved/files is provisioned")));
        assertThat(result).isNotDone();

        send(
                api,
                "PATCH",
                "/api/v1/namespaces/moved/persistentvolumeclaims/files/status",
                MERGE_PATCH_MEDIA_TYPE,
                "{\"status\":{\"phase\":\"Bound\"}}");

        assertThat(result.join().failed()).isZero();
    }

    private static Restore restoreInto(String namespace) {
        return restoreInto(namespace, List.of("shop"));
    }

    private static Restore restoreInto(String namespace, List<String> selected) {
        Restore restore = new Restore();
        restore.setMetadata(new ObjectMetaBuilder().withName("copy").build());
        restore.setSpec(TestSpecs.restoreSpec(
                "nightly",
                null,
                null,
                selected,
                Map.of("shop", namespace),
                null,
                null,
                null,
                ConflictPolicy.Skip,
                null,
                null,
                false));
        return restore;
    }

    /** The run is never completed. */
    private static void captureWithoutCommit(ClusterClient api, BackupCapture capture, Backup backup) {
        CompletableFuture<Void> driver = CompletableFuture.runAsync(() -> completeFirstSnapshot(api));
        InMemoryRun lost = new InMemoryRun();
        capture.captureWithoutBackupRun(backup, lost, any -> {});
        driver.join();
        assertThat(UncommittedSnapshots.findRunsWithStaleSnapshots(api, "shop/nightly", Instant.EPOCH))
                .isEmpty();
        assertThat(UncommittedSnapshots.findRunsWithStaleSnapshots(api, "shop/nightly", TOMORROW))
                .containsExactly(lost.id());

        UncommittedSnapshots.commitOrDelete(api, new RunId("shop/nightly", "other"), Optional.empty());
        assertThat(read(api, SNAPSHOT_API_PATH + "/volumesnapshotcontents").path("items"))
                .hasSize(1);

        UncommittedSnapshots.commitOrDelete(api, lost.id(), Optional.empty());
        assertThat(read(api, SNAPSHOT_API_PATH + "/volumesnapshotcontents").path("items"))
                .isEmpty();
    }

    @Test
    void retainsSnapshotContentUntilRunIsDeleted() {
        KubernetesJson json = new KubernetesJson();
        try (KubernetesClient client =
                Connections.clientBuilder(davit.running().config("admin"), json).build()) {
            ClusterClient api = ClusterClient.of(client, Duration.ofMinutes(1));
            createCrd(api, "VolumeSnapshot", "Namespaced");
            createCrd(api, "VolumeSnapshotContent", "Cluster");
            createCrd(api, "VolumeSnapshotClass", "Cluster");
            send(api, "POST", "/api/v1/namespaces", JSON_MEDIA_TYPE, "{\"metadata\":{\"name\":\"shop\"}}");
            send(api, "POST", "/apis/storage.k8s.io/v1/storageclasses", JSON_MEDIA_TYPE, """
                    {"metadata":{"name":"disks"},"provisioner":"disks.example.com"}""");
            send(api, "POST", "/api/v1/namespaces/shop/persistentvolumeclaims", JSON_MEDIA_TYPE, """
                    {"metadata":{"name":"files"},"spec":{"storageClassName":"disks","accessModes":["ReadWriteOnce"],
                     "resources":{"requests":{"storage":"1Gi"}}}}""");
            send(api, "POST", SNAPSHOT_API_PATH + "/volumesnapshotclasses", JSON_MEDIA_TYPE, """
                    {"apiVersion":"snapshot.storage.k8s.io/v1","kind":"VolumeSnapshotClass",
                     "metadata":{"name":"fast"},"driver":"disks.example.com","deletionPolicy":"Delete"}""");
            BackupCapture capture = new BackupCapture(client, api);
            CompletableFuture<Void> first = CompletableFuture.runAsync(() -> completeFirstSnapshot(api));
            Backup incomplete = BackupFixtures.backupOf(
                    SNAPSHOT_SOURCE,
                    BackupFixtures.commandSource(TestSpecs.command(
                            "none", "shop", new LabelSelector(), null, null, null, List.of("true"), null)));
            assertThatThrownBy(() -> capture.captureWithoutBackupRun(incomplete, new InMemoryRun(), any -> {}))
                    .hasMessageContaining("no pod in namespace shop");
            first.join();
            assertThat(read(api, SNAPSHOT_API_PATH + "/volumesnapshotcontents").path("items"))
                    .isEmpty();
            assertThatThrownBy(() -> capture.captureWithoutBackupRun(
                            BackupFixtures.backupOf(BackupFixtures.volumeSource("shop", "none")),
                            new InMemoryRun(),
                            any -> {}))
                    .hasMessageContaining("PersistentVolumeClaim shop/none does not exist");
            Backup backup = BackupFixtures.backupOf(BackupFixtures.namespaceSource("shop"), SNAPSHOT_SOURCE);
            backup.getMetadata().setNamespace("shop");
            captureWithoutCommit(api, capture, backup);
            InMemoryRun run = new InMemoryRun();

            CompletableFuture<Void> driver = CompletableFuture.runAsync(() -> completeFirstSnapshot(api));
            CaptureResult captureResult = capture.captureWithoutBackupRun(backup, run, any -> {});
            driver.join();
            run.commit(captureResult.metadata());
            UncommittedSnapshots.commitOrDelete(api, run.id(), Optional.of(run.run()));
            assertThat(UncommittedSnapshots.findRunsWithStaleSnapshots(api, "shop/nightly", TOMORROW))
                    .isEmpty();

            assertThat(read(api, SNAPSHOT_API_PATH + "/volumesnapshots").path("items"))
                    .isEmpty();
            assertThat(read(api, SNAPSHOT_API_PATH + "/volumesnapshotcontents/made")
                            .path("spec")
                            .path("deletionPolicy")
                            .asText())
                    .isEqualTo("Retain");

            ClusterRestorer clusterRestorer = new ClusterRestorer(client, api);
            Restore.Status status = restore(clusterRestorer, api, run, "again", "{\"readyToUse\":true}");

            assertThat(status.failed()).as(status.toString()).isZero();
            String name = read(api, "/api/v1/namespaces/again/persistentvolumeclaims/files")
                    .path("spec")
                    .path("dataSource")
                    .path("name")
                    .asText();
            assertThat(name).startsWith("davit-");
            assertThat(read(api, SNAPSHOT_API_PATH + "/namespaces/again/volumesnapshots/" + name)
                            .path("spec")
                            .path("source")
                            .path("volumeSnapshotContentName")
                            .asText())
                    .isEqualTo(name);
            assertThat(read(api, SNAPSHOT_API_PATH + "/volumesnapshotcontents/" + name)
                            .path("spec")
                            .path("source")
                            .path("snapshotHandle")
                            .asText())
                    .isEqualTo("snap-7");
            String claim = "/api/v1/namespaces/again/persistentvolumeclaims/files";
            assertThat(read(api, claim).at("/spec/resources/requests/storage").asText())
                    .isEqualTo("2Gi");
            assertThat(SnapshotRestorer.hasPendingPvc(api, "made")).isTrue();
            send(api, "PATCH", claim + "/status", MERGE_PATCH_MEDIA_TYPE, "{\"status\":{\"phase\":\"Bound\"}}");
            assertThat(SnapshotRestorer.hasPendingPvc(api, "made")).isFalse();

            send(api, "PATCH", SNAPSHOT_API_PATH + "/volumesnapshotcontents/made", MERGE_PATCH_MEDIA_TYPE, """
                    {"metadata":{"labels":{"davit.io/backup-snapshot":"victim"}},
                     "spec":{"volumeSnapshotRef":{"namespace":"victim"}}}""");
            assertThat(clusterRestorer
                            .restore(restoreInto("third"), run, any -> {})
                            .changes())
                    .filteredOn(change -> change.action().equals("Failed"))
                    .singleElement()
                    .satisfies(change -> assertThat(change.detail()).contains("its volume snapshot is not registered"));
            BackupCapture.deleteSnapshots(api, run.run());
            send(api, "PATCH", SNAPSHOT_API_PATH + "/volumesnapshotcontents/made", MERGE_PATCH_MEDIA_TYPE, """
                    {"metadata":{"labels":{"davit.io/backup-snapshot":"shop"}}}""");

            BackupCapture.deleteSnapshots(api, run.run());

            assertThatThrownBy(() -> read(api, SNAPSHOT_API_PATH + "/volumesnapshotcontents/made"))
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining("not found");
            assertForeignSnapshotIsAwaited(clusterRestorer, api, run);
        }
    }
}
