package io.davit.etcd.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.etcd.member.MemberClient;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsEtcd
class MaintenanceTaskTest {

    private static final String LARGE_VALUE = "x".repeat(100_000);
    private static final String MEDIUM_VALUE = "x".repeat(20_000);

    @TempDir
    private Path folder;

    @Test
    void clearsTheNoSpaceAlarmAndSkipsSmallDatabases() throws Exception {
        try (EtcdServer etcd = EtcdServer.start(folder, "--quota-backend-bytes=2000000");
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100; i++) {
                            etcd.runEtcdctl("put", "key", LARGE_VALUE);
                        }
                    })
                    .hasMessageContaining("database space exceeded");
            assertThat(member.listAlarms()).hasSize(1);
            assertThatThrownBy(() -> new MaintenanceTask(List.of(member), 0, false, false, action -> {}).run())
                    .hasMessageContaining("has reached its quota");

            List<String> reportedSteps = new ArrayList<>();
            MaintenanceTask.Result result =
                    new MaintenanceTask(List.of(member), 1L << 40, true, false, reportedSteps::add).run();

            assertThat(reportedSteps)
                    .containsExactly("compacting, because of a NOSPACE alarm", "defragmenting " + etcd.url());
            assertThat(result.members().getFirst().status().dbSizeBytes()).isLessThan(1_000_000);
            assertThat(result.isFull()).isFalse();
            assertThat(member.listAlarms()).isEmpty();
            etcd.runEtcdctl("put", "key", "written again");
            assertThat(new MaintenanceTask(List.of(member), 1L << 40, true, false, reportedSteps::add)
                            .run()
                            .defragmentedCount())
                    .isZero();
        }
    }

    @Test
    void defragmentsAFullDatabaseOnlyAfterSomethingWasDeleted() throws Exception {
        try (EtcdServer etcd = EtcdServer.start(folder, "--quota-backend-bytes=2000000");
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null)) {
            int keys = 0;
            boolean full = false;
            for (int round = 0; round < 20 && !full; round++) {
                keys = fillToQuota(etcd, keys);
                full = runMaintenance(member, false, new ArrayList<>()).isFull();
            }
            assertThat(full).isTrue();
            assertThat(member.listAlarms()).isEmpty();

            keys = fillToQuota(etcd, keys);
            List<String> reportedSteps = new ArrayList<>();
            assertThat(runMaintenance(member, true, reportedSteps).isFull()).isTrue();
            assertThat(reportedSteps).containsExactly("compacting, because of a NOSPACE alarm");

            fillToQuota(etcd, keys);
            etcd.runEtcdctl("del", "--prefix", "key");
            // etcd counts what a compaction has freed a moment later, and with the next write.
            Await.atMost(Duration.ofMinutes(1)).until(() -> {
                tryPut(etcd, "one more");
                return !runMaintenance(member, true, reportedSteps).isFull();
            });
            assertThat(reportedSteps).contains("defragmenting " + etcd.url());
        }
    }

    /** Writes until etcd takes no more, and returns the next number. */
    private static int fillToQuota(EtcdServer etcd, int from) throws Exception {
        int number = from;
        while (tryPut(etcd, "key" + number)) {
            number++;
        }
        return number;
    }

    private static boolean tryPut(EtcdServer etcd, String key) throws Exception {
        try {
            etcd.runEtcdctl("put", key, MEDIUM_VALUE);
            return true;
        } catch (IllegalStateException e) {
            assertThat(e).hasMessageContaining("database space exceeded");
            return false;
        }
    }

    private static MaintenanceTask.Result runMaintenance(
            MemberClient member, boolean wasFull, List<String> reportedSteps) {
        return new MaintenanceTask(List.of(member), 1L << 40, true, wasFull, reportedSteps::add).run();
    }
}
