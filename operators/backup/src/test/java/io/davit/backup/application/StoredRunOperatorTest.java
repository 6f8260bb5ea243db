package io.davit.backup.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.davit.await.Await;
import io.davit.backup.RunFixtures;
import io.davit.backup.inspection.RunSummary;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.BackupRunDeletion;
import io.davit.crds.backup.StoredRun;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Lists and deletes runs with the permissions of the chart. */
@Tag("slow")
@OperatorTest
@DirtiesContext
class StoredRunOperatorTest {

    private static final byte[] KEY = KeyEncryptionKey.generateKeyBytes();

    @TempDir
    private static Path folder;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.backup.directory", () -> folder);
    }

    @BeforeEach
    void createCrdAndKey(TestCluster cluster, KubernetesClient client) throws IOException {
        // Only the CRDs of reconciled kinds are installed automatically.
        client.resource(Files.readString(Path.of("src/main/chart/files/crds/storedruns.davit.io.yaml")))
                .serverSideApply();
        Await.atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> cluster.list(StoredRun.class) != null);
        cluster.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: davit-backup-key}
                data: {key: '%s'}
                """.formatted(Base64.getEncoder().encodeToString(KEY)));
    }

    private static Path locationDirectory(TestCluster cluster, String location) {
        return folder.resolve("namespaces").resolve(cluster.namespace()).resolve(location);
    }

    private static Repository openRepository(TestCluster cluster, String location) {
        return Repository.open(
                new FileBlobStore(locationDirectory(cluster, location)),
                KeyEncryptionKey.of(KEY),
                InstantSource.system());
    }

    private static List<Path> listFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static BackupLocation applyLocation(TestCluster cluster, String name, boolean readOnly) {
        return cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: %1$s}
                spec: {directory: {path: %1$s}, readOnly: %2$s}
                """.formatted(name, readOnly));
    }

    private static BackupRunDeletion createDeletion(TestCluster cluster, String name, String spec) {
        return cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupRunDeletion
                metadata: {name: %s}
                spec: {%s}
                """.formatted(name, spec));
    }

    private static List<StoredRun> listStoredRuns(TestCluster cluster, String location) {
        return cluster.list(StoredRun.class).stream()
                .filter(run -> run.getSpec().locationRef().getName().equals(location))
                .toList();
    }

    @Test
    void listsRunsOfReadOnlyLocationWithoutWriting(TestCluster cluster) throws IOException {
        try (Repository repository = openRepository(cluster, "archive")) {
            RunFixtures.writeVerifiedRun(repository, "west", "shop/nightly", "corrupt");
            Files.write(
                    listFiles(locationDirectory(cluster, "archive").resolve("runs"))
                            .getFirst(),
                    new byte[100]);
            RunFixtures.writeVerifiedRun(repository, "west", "shop/nightly", "monday");
            repository.deleteVerification(RunFixtures.writeVerifiedRun(repository, "east", "shop/nightly", "monday")
                    .id());
        }
        List<Path> before = listFiles(locationDirectory(cluster, "archive"));

        BackupLocation archive = applyLocation(cluster, "archive", true);

        cluster.awaitReason(archive, "Damaged");
        assertThat(listStoredRuns(cluster, "archive"))
                .map(StoredRun::getSpec)
                .extracting(
                        StoredRun.Spec::backup,
                        StoredRun.Spec::run,
                        StoredRun.Spec::cluster,
                        StoredRun.Spec::verified,
                        StoredRun.Spec::size)
                .containsExactlyInAnyOrder(
                        tuple("shop/nightly", "monday", "west", true, "6"),
                        tuple("shop/nightly", "monday@east", "east", false, "6"));
        String spec = "backup: shop/nightly, run: monday@east, cluster: east, locationRef: {name: archive}";
        cluster.awaitReason(createDeletion(cluster, "denied", spec), "ReadOnly");
        StoredRun deleted = listStoredRuns(cluster, "archive").getFirst();
        cluster.delete(deleted);
        cluster.awaitIdle();
        cluster.advance(Duration.ofMinutes(10));
        cluster.await(StoredRun.class, deleted.getMetadata().getName());
        assertThat(listFiles(locationDirectory(cluster, "archive"))).isEqualTo(before);

        cluster.delete(archive);
        cluster.awaitDeleted(deleted);
    }

    @Test
    void deletesRunOnRequestAndCollectsGarbageAfterBackupDeletion(TestCluster cluster) throws IOException {
        BackupLocation disk = cluster.awaitReady(applyLocation(cluster, "disk", false));
        String series = cluster.namespace() + "/manual";
        try (Repository repository = openRepository(cluster, "disk")) {
            RunFixtures.writeVerifiedRun(repository, "west", series, "foreign");
        }
        String spec = "backup: manual, locationRef: {name: disk}, ";
        assertThat(cluster.awaitReason(createDeletion(cluster, "foreign", spec + "run: foreign"), "ForeignRun")
                        .getMessage())
                .contains("set spec.cluster to west");
        cluster.awaitIdle();
        cluster.advance(Duration.ofMinutes(10));
        cluster.awaitIdle();
        assertThat(listStoredRuns(cluster, "disk")).hasSize(1);

        var backup = cluster.apply("""
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: manual}
                spec: {sources: [{excludedResources: [events]}], locationRef: {name: disk}}
                """);
        BackupRun own = cluster.awaitReady(cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupRun
                metadata: {name: own}
                spec: {backupRef: {name: manual}}
                """));
        assertThat(listStoredRuns(cluster, "disk")).hasSize(2);
        try (Repository repository = openRepository(cluster, "disk");
                RunReader reader = repository.openRun(new RunId(series, "own"))) {
            assertThat(RunSummary.summarize(reader))
                    .containsKey("backups.davit.io")
                    .doesNotContainKeys("storedruns.davit.io", "backuprundeletions.davit.io");
        }
        cluster.delete(backup);

        cluster.awaitReason(createDeletion(cluster, "last", spec + "run: own"), "LastVerifiedRun");
        spec += "allowLastVerified: true, ";
        cluster.awaitReady(createDeletion(cluster, "own", spec + "run: own"));
        cluster.awaitDeleted(own);
        cluster.awaitReady(createDeletion(cluster, "named", spec + "run: foreign, cluster: west"));
        assertThat(listStoredRuns(cluster, "disk")).isEmpty();

        cluster.awaitIdle();
        for (int collection = 0; collection < 2; collection++) {
            cluster.advance(Duration.ofHours(25));
            cluster.awaitIdle();
        }
        assertThat(listFiles(locationDirectory(cluster, "disk")))
                .noneMatch(file -> file.toString().contains("/packs/"));
        cluster.delete(disk);
    }
}
