package io.davit.backup.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.backup.capture.UncommittedSnapshots;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The discovery of PVCs and the copying of their snapshots, on simulated nodes. */
@OperatorTest
@Tag("slow")
class VolumeBackupTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String READ_WRITE_ONCE_SPEC = "accessModes: [ReadWriteOnce]";
    private static final String CSI_PVC_SPEC = "storageClassName: disks, accessModes: [ReadWriteOncePod]";

    @TempDir
    private static Path folder;

    private TestCluster operatorNamespace;
    private TestCluster cluster;
    private KubernetesClient client;
    private Workload workload;
    private SimulatedCsiDriver driver;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.backup.directory", () -> folder.resolve("backups"));
        properties.add("davit.backup.key-file", () -> folder.resolve("key"));
        // Simulated containers have no restic, but volumes are then copied in parallel.
        properties.add("davit.backup.data-mover.server-address", () -> "127.0.0.1");
    }

    @BeforeEach
    void start(TestCluster operatorNamespace, KubernetesClient client) {
        String namespace = client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withGenerateName("volumes-")
                        .endMetadata()
                        .build())
                .create()
                .getMetadata()
                .getName();
        this.operatorNamespace = operatorNamespace;
        this.cluster = operatorNamespace.in(namespace);
        this.client = client;
        workload = new Workload(cluster, client);
        workload.grantRole("edit");
        driver = new SimulatedCsiDriver(workload);
        driver.install();
    }

    /** Starts a run in the namespace that the operator watches. SHOP stands for the namespace of the volumes. */
    private BackupRun backUp(String name, String spec) {
        return new Workload(operatorNamespace, client).backUp(name, spec.replace("SHOP", cluster.namespace()));
    }

    private String describePvc(String name) {
        return "PVC " + cluster.namespace() + "/" + name;
    }

    private void createBoundPvc(String name, String spec) {
        driver.provisionVolume(name, spec);
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %2$s}
                spec: {resources: {requests: {storage: 1Mi}}, volumeName: %1$s-%2$s, %3$s}
                """.formatted(cluster.namespace(), name, spec));
        cluster.await(
                PersistentVolumeClaim.class,
                name,
                each -> "Bound".equals(each.getStatus().getPhase()));
    }

    private void awaitSnapshotsAndClonesDeleted(String... pvcNames) {
        Await.atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(driver.list("VolumeSnapshot")).isEmpty();
            assertThat(cluster.list(PersistentVolumeClaim.class))
                    .extracting(each -> each.getMetadata().getName())
                    .containsExactly(pvcNames);
        });
    }

    @Test
    void backsUpDiscoveredVolumesAndReportsOmittedPvcs() {
        workload.createPvcAndStartPod("files", "", READ_WRITE_ONCE_SPEC);
        workload.createPvcAndStartPod(
                "cache", "annotations: {davit.io/exclude-volume-data: 'true'}", READ_WRITE_ONCE_SPEC);
        workload.createPvcAndStartPod("logs", "labels: {kind: logs}", READ_WRITE_ONCE_SPEC);
        workload.createPvcAndStartPod("db", "", READ_WRITE_ONCE_SPEC);
        workload.exec("db", "touch /data/PG_VERSION");
        driver.addStorageClass("retained", "Retain");
        createBoundPvc("kept", "storageClassName: retained, " + READ_WRITE_ONCE_SPEC);
        createBoundPvc("raw", "storageClassName: '', volumeMode: Block, " + READ_WRITE_ONCE_SPEC);
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: unused}
                spec: {resources: {requests: {storage: 1Mi}}, %s}
                """.formatted(CSI_PVC_SPEC));

        BackupRun.Status status = workload.awaitFinished(
                backUp(
                        "all",
                        "sources: [{namespaces: [SHOP], volumes: {method: SnapshotCopy, selector: {matchExpressions: [{key: kind, operator: NotIn, values: [logs]}]}}}]"));

        assertThat(status.progress()).startsWith("verified, partial").endsWith("without the data of 6 PVCs");
        assertThat(status.volumes()).isOne();
        assertThat(status.warnings())
                .anyMatch(each -> each.contains(describePvc("cache")) && each.contains("annotation"))
                .anyMatch(each -> each.contains(describePvc("logs")) && each.contains("volumes.selector"))
                .anyMatch(each -> each.contains(describePvc("unused")) && each.contains("not bound"));
        assertThat(status.missing())
                .extracting(BackupRun.MissingResource::cause)
                .satisfiesExactlyInAnyOrder(
                        cause -> assertThat(cause).contains(describePvc("db"), "running database"),
                        cause -> assertThat(cause).contains(describePvc("kept"), "reclaim policy Retain"),
                        cause -> assertThat(cause).contains(describePvc("raw"), "raw block volume"));

        BackupRun.Status objects = workload.awaitFinished(
                backUp("objects", "sources: [{namespaces: [SHOP], excludedResources: [volumes]}]"));

        assertThat(objects.progress()).isEqualTo("verified, without the data of 7 PVCs");
        assertThat(objects.omittedVolumes()).isEqualTo(7);
        assertThat(objects.warnings()).hasSize(7).allMatch(each -> each.contains("its source excludes volumes"));
    }

    @Test
    void copiesSnapshotAfterPostHooksAndRestoresWithoutSnapshot() {
        createBoundPvc("files", CSI_PVC_SPEC);
        workload.startPodWithPvc("files");
        workload.exec("files", "echo live > /data/file; touch /data/PG_VERSION");
        BackupRun run = backUp("offsite", """
                sources: [{namespaces: [SHOP], resources: [persistentvolumeclaims], volumes: {}}], hooks: {
                  pre: [{name: freeze, namespace: SHOP, podSelector: {matchLabels: {app: shop}}, command: [sh, -c, 'echo frozen > /data/state']}],
                  post: [{name: thaw, namespace: SHOP, podSelector: {matchLabels: {app: shop}}, command: [sh, -c, 'echo thawed > /data/state']}]}""");

        String snapshot = driver.awaitSnapshot();
        assertThat(workload.exec("files", "cat /data/state")).isEqualTo("frozen");
        driver.markTaken(snapshot);
        Await.atMost(TIMEOUT)
                .until(() -> workload.exec("files", "cat /data/state").equals("thawed"));
        driver.markReady(snapshot);
        PersistentVolumeClaim clone = driver.awaitConsumer(snapshot);
        assertThat(clone.getSpec().getDataSource().getName()).isEqualTo(snapshot);
        assertThat(clone.getSpec().getResources().getRequests()).containsEntry("storage", new Quantity("2Mi"));
        driver.provisionClone(clone, "snapshot");

        BackupRun.Status status = workload.awaitFinished(run);
        assertThat(status.progress()).isEqualTo("verified");
        assertThat(status.volumes()).isOne();
        awaitSnapshotsAndClonesDeleted("files");
        assertThat(driver.list("VolumeSnapshotContent"))
                .noneMatch(each -> each.getMetadata().getName().equals(snapshot));

        for (HasMetadata lost :
                List.of(cluster.get(Pod.class, "files"), cluster.get(PersistentVolumeClaim.class, "files"))) {
            cluster.delete(lost);
            cluster.awaitDeleted(lost);
        }
        workload.createPvcAndStartPod("files", "", READ_WRITE_ONCE_SPEC);
        Pod pod = cluster.get(Pod.class, "files");
        cluster.delete(pod);
        cluster.awaitDeleted(pod);
        workload.grantRole("cluster-admin");
        Restore restore = operatorNamespace.apply("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: back}
                spec: {backup: offsite, namespaces: [%s], conflictPolicy: Skip, conflictPolicies: {volumes: Recreate}}
                """.formatted(cluster.namespace()));
        operatorNamespace.awaitReady(restore);
        workload.startPodWithPvc("files");
        assertThat(workload.exec("files", "cat /data/file")).isEqualTo("snapshot");
    }

    @Test
    void plainSourceIsPartialUntilItMayCopyTheFiles() {
        workload.createPvcAndStartPod("files", "", READ_WRITE_ONCE_SPEC);
        cluster.delete(cluster.get(RoleBinding.class, "davit-edit"));

        BackupRun.Status denied = workload.awaitFinished(backUp("plain", "source: SHOP"));

        assertThat(denied.progress()).startsWith("verified, partial");
        Backup backup = operatorNamespace.get(Backup.class, "plain");
        assertThat(operatorNamespace.awaitReason(backup, "RunPartial").getMessage())
                .contains("no complete run expires", "kubectl create rolebinding davit-edit --clusterrole=edit")
                .endsWith("-n " + cluster.namespace());

        workload.grantRole("edit");
        BackupRun.Status allowed = workload.awaitFinished(operatorNamespace.apply("""
                apiVersion: davit.io/v1
                kind: BackupRun
                metadata: {name: plain-again}
                spec: {backupRef: {name: plain}}
                """));

        assertThat(allowed.progress()).isEqualTo("verified");
        assertThat(allowed.volumes()).isOne();
        operatorNamespace.awaitReady(backup);
    }

    @Test
    void defaultOfOneSourceDoesNotOverrideTheExclusionOfAnother() {
        workload.createPvcAndStartPod("files", "labels: {keep: 'yes'}", READ_WRITE_ONCE_SPEC);
        workload.createPvcAndStartPod("logs", "", READ_WRITE_ONCE_SPEC);

        BackupRun.Status status = workload.awaitFinished(backUp(
                "two",
                "source: SHOP, sources: [{namespaces: [SHOP], volumes: {selector: {matchLabels: {keep: 'yes'}}}}]"));

        assertThat(status.progress()).isEqualTo("verified, without the data of 1 PVC");
        assertThat(status.volumes()).isOne();
    }

    @Test
    void namedVolumeReachesTheLocationDespiteASnapshotClass() {
        createBoundPvc("files", CSI_PVC_SPEC);

        BackupRun run = backUp("named", "sources: [{volume: {namespace: SHOP, claimName: files}}]");
        String snapshot = driver.awaitSnapshot();
        driver.markTaken(snapshot);
        driver.markReady(snapshot);
        driver.provisionClone(driver.awaitConsumer(snapshot), "snapshot");

        assertThat(workload.awaitFinished(run).progress()).isEqualTo("verified");
        awaitSnapshotsAndClonesDeleted("files");
        assertThat(driver.list("VolumeSnapshotContent"))
                .noneMatch(each -> each.getMetadata().getName().equals(snapshot));
    }

    @Test
    void retainsSnapshotOfBlockVolumeOnlyIfChosenByName() {
        createBoundPvc("raw", "volumeMode: Block, " + CSI_PVC_SPEC);

        assertThat(workload.awaitFinished(backUp("unnamed", "source: SHOP")).missing())
                .singleElement()
                .asString()
                .contains(describePvc("raw"), "method: Snapshot");

        BackupRun run = backUp(
                "block", "source: SHOP, sources: [{volume: {namespace: SHOP, claimName: raw, method: Snapshot}}]");
        String snapshot = driver.awaitSnapshot();
        driver.markTaken(snapshot);
        driver.markReady(snapshot);

        assertThat(workload.awaitFinished(run).progress()).isEqualTo("verified");
        assertThat(driver.list("VolumeSnapshotContent"))
                .filteredOn(each -> each.getMetadata().getName().equals(snapshot))
                .extracting(each -> each.<String>get("spec", "deletionPolicy"))
                .containsExactly("Retain");
        awaitSnapshotsAndClonesDeleted("raw");
    }

    @Test
    void cleanupDeletesOnlyTheClonePvcOfAFinishedRun() {
        createBoundPvc("files", CSI_PVC_SPEC);
        BackupRun run =
                backUp("killed", "sources: [{volume: {namespace: SHOP, claimName: files, method: SnapshotCopy}}]");
        String snapshot = driver.awaitSnapshot();
        driver.markTaken(snapshot);
        driver.markReady(snapshot);
        PersistentVolumeClaim clone = driver.awaitConsumer(snapshot);
        ClusterClient api = ClusterClient.of(client);

        UncommittedSnapshots.deleteSnapshotsOfFinishedRuns(api, (_, _) -> false);
        assertThat(cluster.get(PersistentVolumeClaim.class, snapshot).isMarkedForDeletion())
                .isFalse();

        cluster.apply("""
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshot
                metadata:
                  name: files
                  labels: {davit.io/backup-snapshot: 'true'}
                  annotations: {davit.io/incomplete-backup-run: other/gone/gone}
                """);
        UncommittedSnapshots.deleteSnapshotsOfFinishedRuns(api, (_, _) -> true);

        cluster.awaitDeleted(clone);
        awaitSnapshotsAndClonesDeleted("files");
        operatorNamespace.delete(run);
        Await.atMost(TIMEOUT).until(() -> cluster.list(Pod.class).isEmpty());
    }

    @Test
    void marksRunPartialWhenMountedPvcIsSkipped() {
        workload.createPvcAndStartPod("deleted", "labels: {app: shop}", READ_WRITE_ONCE_SPEC);
        workload.createPvcAndStartPod("unlabeled", "", READ_WRITE_ONCE_SPEC);
        client.resource(cluster.get(PersistentVolumeClaim.class, "deleted")).delete();

        BackupRun.Status status = workload.awaitFinished(
                backUp("skips", "sources: [{namespaces: [SHOP], selector: {matchLabels: {app: shop}}, volumes: {}}]"));

        assertThat(status.missing())
                .extracting(BackupRun.MissingResource::cause)
                .satisfiesExactlyInAnyOrder(
                        cause -> assertThat(cause).contains(describePvc("deleted"), "being deleted"),
                        cause -> assertThat(cause).contains(describePvc("unlabeled"), "does not match"));
    }

    @Test
    void copiesDatabaseFilesWhenPreHookIsSet() {
        workload.createPvcAndStartPod("db", "", READ_WRITE_ONCE_SPEC);
        workload.exec("db", "touch /data/PG_VERSION");

        BackupRun.Status status = workload.awaitFinished(backUp("frozen", """
                sources: [{volume: {namespace: SHOP, claimName: db}}],
                  hooks: {pre: [{name: freeze, namespace: SHOP, podSelector: {matchLabels: {app: shop}}, command: [echo]}]}"""));

        assertThat(status.progress()).isEqualTo("verified");
    }

    @Test
    void usesConfiguredSnapshotClassAndTimeouts() {
        createBoundPvc("files", CSI_PVC_SPEC);
        cluster.apply("""
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshotClass
                metadata: {name: regional}
                driver: disks.example.com
                """);
        BackupRun run = backUp(
                "slow",
                "sources: [{namespaces: [SHOP], volumes: {}}], snapshots: {classNames: [regional], readyTimeoutSeconds: 1}");

        String snapshot = driver.awaitSnapshot();
        assertThat(driver.list("VolumeSnapshot").getFirst().<String>get("spec", "volumeSnapshotClassName"))
                .isEqualTo("regional");
        driver.markTaken(snapshot);

        assertThat(workload.awaitFinished(run).missing())
                .singleElement()
                .asString()
                .contains("is not ready after 1 seconds");
        awaitSnapshotsAndClonesDeleted("files");
    }

    @Test
    @Tag("e2e")
    void failsRestoreWhenStorageSystemLostSnapshot() {
        createBoundPvc("files", CSI_PVC_SPEC);
        BackupRun run = backUp("lost", "sources: [{namespaces: [SHOP], volumes: {method: Snapshot}}]");
        String snapshot = driver.awaitSnapshot();
        driver.markTaken(snapshot);
        driver.markReady(snapshot);
        workload.awaitFinished(run);
        PersistentVolumeClaim claim = cluster.get(PersistentVolumeClaim.class, "files");
        cluster.delete(claim);
        cluster.awaitDeleted(claim);
        workload.grantRole("cluster-admin");
        Restore restore = operatorNamespace.apply("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: lost}
                spec: {backup: lost}
                """);

        driver.setStatus(driver.awaitSnapshot(), "\"error\": {\"message\": \"no such snapshot\"}");

        client.resource(restore)
                .waitUntilCondition(
                        each -> each.getStatus() != null && each.getStatus().completionTime() != null,
                        2,
                        TimeUnit.MINUTES);
        assertThat(operatorNamespace.awaitReason(restore, "Incomplete").getMessage())
                .contains("no such snapshot");
        driver.list("VolumeSnapshot").forEach(each -> client.resource(each).delete());
    }

    @Test
    void fallsBackToFilesExceptForALiveDatabaseWhichADumpCanCover() {
        driver.addStorageClass("retained", "Retain");
        for (String name : List.of("files", "db")) {
            createBoundPvc(name, "storageClassName: retained, " + READ_WRITE_ONCE_SPEC);
            workload.startPodWithPvc(name);
        }
        workload.exec("db", "touch /data/PG_VERSION");

        BackupRun.Status status =
                workload.awaitFinished(backUp("fallback", "sources: [{namespaces: [SHOP], volumes: {}}]"));
        assertThat(status.volumes()).isOne();
        assertThat(status.warnings())
                .anyMatch(each -> each.startsWith("falling back to Files") && each.contains(describePvc("files")));
        assertThat(status.missing()).singleElement().asString().contains(describePvc("db"), "claimNames");

        assertThat(workload.awaitFinished(backUp("covered", """
sources: [{namespaces: [SHOP], volumes: {}},
  {command: {name: db, namespace: SHOP, podSelector: {matchLabels: {app: shop}}, dump: [echo, rows], restore: [cat], claimNames: [db]}}]""")).progress()).isEqualTo("verified");
    }
}
