package io.davit.backup.application;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.BackupRun;
import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@OperatorTest
@Tag("e2e")
class BackupFaultsTest {

    @TempDir
    private static Path folder;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.backup.directory", () -> folder.resolve("backups"));
        properties.add("davit.backup.key-file", () -> folder.resolve("key"));
    }

    @ExploreFaults(
            atWrites = false,
            include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES},
            ignore = {
                "status.runs",
                "status.bytes",
                "status.storedBytes",
                "status.revision",
                "status.skew",
                "status.verification.message"
            })
    void keepsItsKeyAndBacksUpThroughRestoresAndRestarts(TestCluster cluster, KubernetesClient client) {
        String backup = """
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: manual}
                spec: {sources: [{resources: [serviceaccounts]}], locationRef: {name: disk}, retention: 1}
                """;
        cluster.awaitReady(cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: disk}
                spec: {directory: {path: disk}}
                """));
        cluster.apply(backup);
        cluster.apply(backup.replace("retention: 1", "retention: 2"));

        // Not through the TestCluster, so that it gets no neighbor: each run of a namespace is a related object of its
        // Backups.
        BackupRun first = new BackupRun();
        first.getMetadata().setName("first");
        first.setSpec(new BackupRun.Spec(new LocalObjectReference("manual"), null));
        BackupRun run = cluster.awaitReady(
                client.resource(first).inNamespace(cluster.namespace()).create());

        assertThat(run.getStatus().verification())
                .extracting(BackupRun.Verification::passed)
                .isEqualTo(true);
    }
}
