package io.davit.etcd.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.member.EtcdException.Reason;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member without the majority answers as if nothing was wrong, unless it is asked whether it has a leader. */
@NeedsEtcd
class PartitionedMemberTest {

    @TempDir
    private Path folder;

    @Test
    @Timeout(60)
    void detectsThatAMemberIsPartitioned() throws Exception {
        try (EtcdServer etcd = EtcdServer.start(folder);
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null);
                EtcdWatch watch = member.watch(1)) {
            etcd.runEtcdctl("put", "ship", "sound");
            member.awaitLinearizableRead();

            // With a second member that never answers, the first one is no majority.
            etcd.runEtcdctl(
                    "member", "add", "m2", "--peer-urls=http://127.0.0.1:" + silent.getLocalPort(), "-w", "json");
            assertThatThrownBy(() -> {
                        while (true) {
                            watch.next(Duration.ofSeconds(1));
                        }
                    })
                    .hasMessageContaining("no leader");

            assertThat(member.status().leaderId()).isZero();
            assertThatThrownBy(member::awaitLinearizableRead).hasMessageContaining("no leader");
            assertThatThrownBy(() -> member.saveSnapshot(folder.resolve("snapshot.db"), bytes -> {}))
                    .isInstanceOfSatisfying(
                            EtcdException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Unavailable));
            assertThat(folder.resolve("snapshot.db")).matches(Files::notExists);
        }
    }
}
