package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.locations.location.DefaultLocation;
import io.davit.repository.Repository;
import io.davit.repository.RepositoryFixture;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.storage.compaction.CompactionSchedule;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Two clusters use one location, and the second is restored from the first. */
@Tag("e2e")
class DisasterRecoveryDrillTest {

    private static final String BACKUP_KIND = "Backup";
    private static final String SNAPSHOT_SCHEDULE_KIND = "EtcdSnapshotSchedule";

    @TempDir
    Path temp;

    @Test
    void restoredClusterKeepsOriginalBackupsUntilTakeover() throws IOException {
        try (Cluster production = new Cluster("production");
                Cluster rehearsal = new Cluster("rehearsal")) {
            production.create(BACKUP_KIND, "all", "{source: default, retention: 1}");
            production.create(SNAPSHOT_SCHEDULE_KIND, "all", "{schedule: '0 3 29 2 *', retention: 1}");
            production.awaitStatus(SNAPSHOT_SCHEDULE_KIND, "all", "lastVerifiedTime");
            production.createAndAwait("BackupRun", "of-production", "{backupRef: {name: all}}");
            List<String> productionRuns = listRunNames(production);
            assertThat(productionRuns).hasSize(2);

            rehearsal.createAndAwait(
                    "Restore", "trial", "{backup: all, resources: [backups.davit.io, etcdsnapshotschedules.davit.io]}");
            assertThat(rehearsal.isSuspended(BACKUP_KIND)).isTrue();
            assertThat(rehearsal.isSuspended(SNAPSHOT_SCHEDULE_KIND)).isTrue();
            rehearsal.awaitStatus("Restore", "trial", "backups.davit.io/default/all: suspended");
            rehearsal.awaitStatus("Restore", "trial", "etcdsnapshotschedules.davit.io/default/all: suspended");

            rehearsal.createAndAwait("BackupRun", "of-rehearsal", "{backupRef: {name: all}}");
            rehearsal.createAndAwait("EtcdSnapshot", "of-rehearsal", "{scheduleRef: {name: all}}");
            for (String kind : List.of(BACKUP_KIND, SNAPSHOT_SCHEDULE_KIND)) {
                rehearsal.awaitStatus(kind, "all", "{by: %s, from: [%s]}".formatted(rehearsal.uid(), production.uid()));
            }
            assertThat(listRunNames(production)).isEqualTo(productionRuns);

            production.resource(BACKUP_KIND, "all").delete();
            production.createAndAwait("Restore", "own", "{backup: all, resources: [backups.davit.io]}");
            production.awaitStatus("Restore", "own", "run=of-production");
            assertThat(production.isSuspended(BACKUP_KIND)).isFalse();

            for (String kind : List.of(BACKUP_KIND, SNAPSHOT_SCHEDULE_KIND)) {
                rehearsal
                        .resource(kind, "all")
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                "{\"spec\": {\"takeover\": {\"by\": \"%s\", \"from\": [\"%s\"]}}}"
                                        .formatted(rehearsal.uid(), production.uid()));
            }
            Awaitility.await()
                    .atMost(30, TimeUnit.SECONDS)
                    .until(() -> listRunNames(production).isEmpty());
            assertThat(listRunNames(rehearsal)).containsExactly("of-rehearsal", "of-rehearsal");
            for (String kind : List.of(BACKUP_KIND, SNAPSHOT_SCHEDULE_KIND)) {
                rehearsal.awaitStatus(kind, "all", status -> !status.contains("ForeignRuns"));
            }
            assertRestoresFromReadOnlyLocation(rehearsal);
        }
    }

    @Test
    void clonedClusterDoesNotOverwriteOriginalBackups() throws IOException {
        try (Cluster production = new Cluster("production")) {
            production.create(BACKUP_KIND, "all", "{source: default, retention: 1}");
            production.createAndAwait("BackupRun", "monday", "{backupRef: {name: all}}");
            production.create(SNAPSHOT_SCHEDULE_KIND, "all", "{schedule: '0 3 29 2 *', retention: 1}");
            production.awaitStatus(SNAPSHOT_SCHEDULE_KIND, "all", "lastVerifiedTime");
            List<String> productionRuns = listRunNames(production);
            assertThat(Davit.commandLine("etcd")
                            .execute(
                                    "etcd",
                                    "restore",
                                    "--data-dir",
                                    temp.resolve("clone").toString(),
                                    "--location",
                                    temp.resolve("backups/own").toString(),
                                    "--key-file",
                                    temp.resolve("backup.key").toString()))
                    .isZero();

            try (Cluster clone = new Cluster("clone")) {
                assertThat(clone.uid()).isEqualTo(production.uid());
                clone.createAndAwait("BackupRun", "tuesday", "{backupRef: {name: all}}");
                clone.createAndAwait("EtcdSnapshot", "tuesday", "{scheduleRef: {name: all}}");
                for (String kind : List.of(BACKUP_KIND, SNAPSHOT_SCHEDULE_KIND)) {
                    clone.awaitStatus(kind, "all", "from: [%s]".formatted(production.uid()));
                }
                assertThat(listRunNames(production)).hasSize(2).isEqualTo(productionRuns);

                production.createAndAwait("BackupRun", "tuesday", "{backupRef: {name: all}}");
                production.createAndAwait("EtcdSnapshot", "tuesday", "{scheduleRef: {name: all}}");
                assertThat(listRunNames(production))
                        .filteredOn(name -> name.startsWith("tuesday@"))
                        .hasSize(2);
                assertThat(listRunNames(production)).doesNotContain("monday");

                String restore = "{backup: all, run: tuesday, resources: [configmaps]}";
                production.createAndAwait("Restore", "own", restore);
                production.awaitStatus("Restore", "own", "run=tuesday@");
                clone.createAndAwait("Restore", "own", restore);
                clone.awaitStatus("Restore", "own", "run=tuesday,");
            }
        }
    }

    private void assertRestoresFromReadOnlyLocation(Cluster cluster) throws IOException {
        Path fixture = Path.of("../backup-support/repository/src/test/resources/releases/1271ef77");
        Path archive = temp.resolve("backups/namespaces/default/archive");
        Path original = RepositoryFixture.extract(fixture, temp.resolve("fixture"));
        FileSystemUtils.copyRecursively(original, archive);
        cluster.client
                .resource("""
                apiVersion: v1
                kind: Secret
                metadata: {name: davit-backup-key, namespace: default}
                data: {key: %s}
                """.formatted(
                                Files.readString(fixture.resolve("backup.key")).strip()))
                .create();
        cluster.create("BackupLocation", "archive", "{directory: {path: archive}, readOnly: true}");
        cluster.awaitStatus("BackupLocation", "archive", "runs=2");
        cluster.createAndAwait(
                "Restore", "old", "{backup: shop/nightly, locationRef: {name: archive}, resources: [configmaps]}");
        assertThat(cluster.client
                        .configMaps()
                        .inNamespace("shop")
                        .withName("settings")
                        .get()
                        .getData())
                .containsEntry("currency", "EUR");

        cluster.create(BACKUP_KIND, "denied", "{source: default, retention: 1, locationRef: {name: archive}}");
        cluster.create("BackupRun", "denied", "{backupRef: {name: denied}}");
        cluster.awaitStatus("BackupRun", "denied", "failed: BackupLocation archive is read-only");
        assertThat(new FileBlobStore(archive).list("")).isEqualTo(new FileBlobStore(original).list(""));
    }

    private List<String> listRunNames(Cluster cluster) throws IOException {
        String uid = cluster.uid();
        try (Repository repository = Repository.openExisting(
                new FileBlobStore(temp.resolve("backups/own")),
                KeyEncryptionKey.of(Files.readAllBytes(temp.resolve("backup.key"))),
                InstantSource.system())) {
            return repository.runs().stream()
                    .filter(run -> run.cluster().orElseThrow().equals(uid))
                    .map(run -> run.id().name())
                    .toList();
        }
    }

    private final class Cluster implements AutoCloseable {
        private final RunningServer runningServer;
        private final KubernetesClient client;

        Cluster(String name) throws IOException {
            runningServer = RunningServer.launch(new RunningServer.StartupConfig(
                    temp.resolve(name),
                    false,
                    0,
                    null,
                    CompactionSchedule.DEFAULT_KEEP,
                    List.of(),
                    new DefaultLocation(temp.resolve("backups"), temp.resolve("backup.key")),
                    false,
                    ServerAddresses.LOOPBACK,
                    UnaryOperator.identity(),
                    null));
            client = new KubernetesClientBuilder()
                    .withConfig(Config.fromKubeconfig(Files.readString(runningServer.kubeconfig())))
                    .build();
            Awaitility.await()
                    .atMost(30, TimeUnit.SECONDS)
                    .ignoreExceptions()
                    .until(() -> client.getApiResources("davit.io/v1").getResources().stream()
                            .map(resource -> resource.getKind())
                            .toList()
                            .containsAll(List.of(
                                    BACKUP_KIND,
                                    SNAPSHOT_SCHEDULE_KIND,
                                    "BackupRun",
                                    "BackupLocation",
                                    "Restore",
                                    "EtcdSnapshot")));
        }

        String uid() {
            return client.namespaces()
                    .withName("kube-system")
                    .get()
                    .getMetadata()
                    .getUid();
        }

        Resource<GenericKubernetesResource> resource(String kind, String name) {
            return client.genericKubernetesResources("davit.io/v1", kind)
                    .inNamespace("default")
                    .withName(name);
        }

        boolean isSuspended(String kind) {
            return resource(kind, "all").get().<Boolean>get("spec", "suspend");
        }

        void create(String kind, String name, String spec) {
            client.resource("""
                    apiVersion: davit.io/v1
                    kind: %s
                    metadata: {name: %s, namespace: default}
                    spec: %s
                    """.formatted(kind, name, spec)).create();
        }

        void createAndAwait(String kind, String name, String spec) {
            create(kind, name, spec);
            awaitStatus(kind, name, "completionTime");
        }

        void awaitStatus(String kind, String name, String text) {
            awaitStatus(kind, name, status -> status.contains(text));
        }

        void awaitStatus(String kind, String name, Predicate<String> status) {
            Awaitility.await()
                    .atMost(60, TimeUnit.SECONDS)
                    .until(
                            () -> String.valueOf(resource(kind, name)
                                    .get()
                                    .getAdditionalProperties()
                                    .get("status")),
                            status);
        }

        @Override
        public void close() {
            client.close();
            runningServer.close();
        }
    }
}
