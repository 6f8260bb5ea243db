package io.davit.etcd.application;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@OperatorTest
@NeedsEtcd
class EtcdSnapshotFaultsTest {

    @TempDir
    private static Path folder;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.etcd-snapshot.directory", () -> folder.resolve("backups"));
        properties.add("davit.etcd-snapshot.key-file", () -> folder.resolve("key"));
    }

    private static EtcdServer etcd;

    @BeforeAll
    static void start() throws Exception {
        etcd = EtcdServer.start(folder);
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @ExploreFaults(
            atWrites = false,
            include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES},
            ignore = "status.storedBytes")
    void takesOneSnapshotThroughRestoresAndRestarts(TestCluster cluster) {
        String schedule = """
                apiVersion: davit.io/v1
                kind: EtcdSnapshotSchedule
                metadata: {name: main}
                spec: {schedule: "0 3 1 1 *", retention: 2, etcd: {endpoints: ["%s"]}}
                """.formatted(etcd.url());
        cluster.awaitReady(cluster.apply(schedule));
        cluster.awaitReady(cluster.apply(schedule.replace("retention: 2", "retention: 3")));

        assertThat(cluster.list(EtcdSnapshot.class)).singleElement().satisfies(cluster::awaitReady);
    }
}
