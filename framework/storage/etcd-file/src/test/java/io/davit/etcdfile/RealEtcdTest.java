package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Snapshots of a real etcd, read here and by etcdctl. */
@NeedsEtcd
class RealEtcdTest {

    private static final int KEY_COUNT = 5000;

    @TempDir
    Path tempDir;

    @Test
    void matchesEtcdctlOutput() throws IOException, InterruptedException {
        try (EtcdServer etcd = EtcdServer.start(tempDir, "--max-txn-ops=10000")) {
            etcd.runTransaction(putCommands(KEY_COUNT, "first"));
            etcd.runTransaction(putCommands(KEY_COUNT / 2, "second"));
            etcd.runEtcdctl("put", "/registry/large", "x".repeat(100_000));
            etcd.runEtcdctl("put", "/registry/lärm", "");
            etcd.runEtcdctl("del", "--prefix", "/registry/pods/default/pod-1");
            etcd.runEtcdctl("put", "/registry/pods/default/pod-1", "again");
            String lease = etcd.runEtcdctl("lease", "grant", "600").split(" ")[1];
            etcd.runEtcdctl("put", "--lease=" + lease, "/registry/leased", "for a while");

            Path uncompacted = etcd.saveSnapshot("whole.db");
            try (EtcdDatabase snapshot = EtcdDatabase.open(uncompacted)) {
                assertThat(snapshot.verify()).isEmpty();
                assertThat(snapshot.compactedRevision()).isZero();
                assertThat(snapshot.leases())
                        .containsExactly(new Lease(Long.parseLong(lease, 16), Duration.ofMinutes(10)));
                for (long revision = 2; revision <= snapshot.revision(); revision++) {
                    EtcdctlAssertions.assertSameKeyValues(
                            snapshot.list("/registry/", revision), listWithEtcdctl(etcd, "/registry/", revision));
                }
                assertThat(snapshot.get("/registry/pods/default/pod-1")
                                .orElseThrow()
                                .value())
                        .asString()
                        .isEqualTo("again");
                assertThat(snapshot.get("/registry/pods/default/pod-10")).isEmpty();
                assertThat(snapshot.get("/registry/pods/default/pod-10", 2)).isPresent();
                assertThat(snapshot.get("/registry/large").orElseThrow().valueSize())
                        .isEqualTo(100_000);
            }

            etcd.runEtcdctl("compact", "--physical", "5");
            etcd.runTransaction(putCommands(10, "third"));
            Path compacted = etcd.saveSnapshot("compacted.db");
            try (EtcdDatabase snapshot = EtcdDatabase.open(compacted)) {
                assertThat(snapshot.verify()).isEmpty();
                assertThat(snapshot.compactedRevision()).isEqualTo(5);
                assertThat(snapshot.revision()).isEqualTo(9);
                EtcdctlAssertions.assertSameKeyValues(snapshot.list("", 0), listWithEtcdctl(etcd, "", 0));
                assertThatThrownBy(() -> snapshot.list("", 4))
                        .hasMessage("revision 4 is not in the snapshot, which has revisions 5 to 9");
            }
        }
    }

    private static JsonNode listWithEtcdctl(EtcdServer etcd, String prefix, long revision)
            throws IOException, InterruptedException {
        return Json.parse(etcd.runEtcdctl("get", "--prefix", "--rev=" + revision, "-w", "json", prefix))
                .path("kvs");
    }

    private static List<String> putCommands(int count, String value) {
        List<String> puts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            puts.add("put /registry/pods/default/pod-" + i + " \"" + value + " value of pod " + i + "\"");
        }
        return puts;
    }
}
