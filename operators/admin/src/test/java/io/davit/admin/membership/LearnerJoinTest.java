package io.davit.admin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.storage.etcd.membership.Belonging;
import io.davit.storage.etcd.membership.Membership;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsEtcd
class LearnerJoinTest {

    @TempDir
    Path tempDir;

    @Test
    void reportsPeerUrlConflictWithExistingMember() throws Exception {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir);
                Membership cluster = Membership.of(EtcdOptions.at(etcd.url()))) {
            Belonging stopped = cluster.list().getFirst();

            assertThat(new LearnerJoin(cluster, stopped.peer(), member -> false).findPeerConflict())
                    .hasValue(stopped.peer().getRawAuthority() + " is the address of " + stopped.name()
                            + ", which is unreachable: start it, or pass --replace " + stopped.name()
                            + " if it is lost");
            assertThat(new LearnerJoin(cluster, stopped.peer(), member -> true).findPeerConflict())
                    .hasValueSatisfying(reason -> assertThat(reason).contains("--advertise-address"));
        }
    }

    @Test
    void reportsTheMemberThatBlocksJoining() throws Exception {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir);
                Membership cluster = Membership.of(EtcdOptions.at(etcd.url()));
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI peer = URI.create("http://127.0.0.1:" + silent.getLocalPort());
            LearnerJoin learnerJoin = new LearnerJoin(cluster, peer, member -> false);
            String name = cluster.list().getFirst().name();
            assertThat(learnerJoin.blockingReason()).contains("is unreachable: start " + name + ", or");

            learnerJoin.addLearner(message -> {});
            String learner = cluster.list().stream()
                    .filter(Belonging::learner)
                    .map(each -> Long.toHexString(each.id()))
                    .findFirst()
                    .orElseThrow();
            assertThat(learnerJoin.blockingReason()).endsWith("./davit member remove " + learner);
        }
    }
}
