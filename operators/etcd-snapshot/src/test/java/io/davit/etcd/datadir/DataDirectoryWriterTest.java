package io.davit.etcd.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.change.ChangeSet;
import io.davit.etcd.member.KeyValueHash;
import io.davit.etcd.member.MemberClient;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is written here, a real etcd starts from. */
@NeedsEtcd
class DataDirectoryWriterTest {

    private static final InitialCluster SINGLE_MEMBER_CLUSTER =
            InitialCluster.parse("m1=http://127.0.0.1:2380", "restored");

    @TempDir
    private Path folder;

    @Test
    void writesDataDirectoryThatEtcdStartsFrom() throws Exception {
        Path file = folder.resolve("snapshot.db");
        long revision;
        try (EtcdServer etcd = EtcdServer.start(Files.createDirectory(folder.resolve("lost")));
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null)) {
            for (int i = 0; i < 300; i++) {
                etcd.runEtcdctl("put", "key" + i % 100, "value " + i + "x".repeat(i * 20));
            }
            etcd.runEtcdctl("del", "key7");
            etcd.runEtcdctl("compact", "150");
            String lease = etcd.runEtcdctl("lease", "grant", "3600").split(" ")[1];
            etcd.runEtcdctl("put", "leased", "for an hour", "--lease=" + lease);

            member.saveSnapshot(file, bytes -> {});
            try (EtcdDatabase snapshot = EtcdDatabase.open(file)) {
                revision = snapshot.revision();
                KeyValueHash keyValueHash = member.hashKv(revision);
                assertThat(RevisionHash.compute(snapshot, keyValueHash).hash()).isEqualTo(keyValueHash.hash());

                new DataDirectoryWriter(snapshot, ChangeSet.NONE, SINGLE_MEMBER_CLUSTER, revision + 1000)
                        .write("m1", folder.resolve("found/data"));
                DataDirectoryWriter.forVerification(snapshot, ChangeSet.NONE, SINGLE_MEMBER_CLUSTER)
                        .write("m1", folder.resolve("verified"));
            }
            try (EtcdDatabase database = EtcdDatabase.open(folder.resolve("verified/member/snap/db"))) {
                KeyValueHash keyValueHash = member.hashKv(revision);
                assertThat(RevisionHash.compute(database, keyValueHash).hash()).isEqualTo(keyValueHash.hash());
            }
        }
        for (int start = 0; start < 2; start++) {
            try (EtcdServer etcd = EtcdServer.start(folder.resolve("found"))) {
                assertThat(etcd.runEtcdctl("get", "key99", "--print-value-only"))
                        .startsWith("value 299x");
                assertThat(etcd.runEtcdctl("get", "key7")).isEmpty();
                assertThat(etcd.runEtcdctl("get", "leased", "--print-value-only"))
                        .isEqualTo("for an hour\n");
                assertThat(etcd.runEtcdctl("lease", "list")).contains("found 1 leases");
                assertThat(etcd.runEtcdctl("put", "new" + start, "1", "-w", "json"))
                        .contains("\"revision\":" + (revision + 1001 + start));
                assertThatThrownBy(() -> etcd.runEtcdctl("get", "key99", "--rev=" + (revision + 10)))
                        .hasMessageContaining("compacted");
                etcd.runEtcdctl("compact", Long.toString(revision + 1001 + start));
                etcd.runEtcdctl("defrag");
            }
        }
    }

    @Test
    void rejectsADirectoryThatIsInUse() throws IOException {
        Files.createDirectories(folder.resolve("member"));
        try (EtcdDatabase snapshot = EtcdDatabase.open(Files.createFile(folder.resolve("empty")))) {
            DataDirectoryWriter member = new DataDirectoryWriter(snapshot, ChangeSet.NONE, SINGLE_MEMBER_CLUSTER, 1000);
            assertThatThrownBy(() -> member.write("m1", folder)).hasMessageContaining("already exists");
            assertThatThrownBy(() -> member.write("m2", folder))
                    .hasMessageContaining("member 'm2' is not in the initial cluster, which has m1");
        }
    }
}
