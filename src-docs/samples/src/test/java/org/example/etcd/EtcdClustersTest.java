package org.example.etcd;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Disruption;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.stream.IntStream;
import org.example.etcd.Members.Endpoint;
import org.example.etcd.Members.Member;
import org.junit.jupiter.api.Test;

/** Tests the guard's decisions. {@code EtcdOperatorIT} runs the operator with real etcd. */
class EtcdClustersTest {

    static final Disruption RESTART = new Disruption(false, true);
    static final Members NO_QUORUM = new Members(List.of(), List.of());

    @Test void restartsFollowersBeforeTheLeader() {
        assertThatNoException().isThrownBy(() -> release(pod(1, true), healthy(0, 1, 2), RESTART));
        assertThatThrownBy(() -> release(pod(0, true), healthy(0, 1, 2), RESTART)).hasMessage("followers go first");
    }

    @Test void restartsOnlyTheFrozenMemberWhileItsPodIsStillReady() {
        assertThatNoException().isThrownBy(() -> release(pod(2, true), healthy(0, 1), RESTART));
        assertThatThrownBy(() -> release(pod(1, true), healthy(0, 1), RESTART)).hasMessage("another member is down");
    }

    @Test void restartsOnlyUnreadyPodsIfNoMemberResponds() {
        assertThatNoException().isThrownBy(() -> release(pod(1, false), NO_QUORUM, RESTART));
        assertThatThrownBy(() -> release(pod(1, true), NO_QUORUM, RESTART)).hasMessage("another member is down");
    }

    @Test void removesNothingWhileTheMembershipIsUnknown() {
        assertThatThrownBy(() -> release(pod(2, false), NO_QUORUM, new Disruption(true, false)))
                .hasMessage("no member serves reads");
    }

    static void release(Pod pod, Members members, Disruption disruption) {
        new EtcdClusters(new EtcdClients()).release(new EtcdCluster(), pod, members, disruption, new Secret());
    }

    /** Returns three voters, of which the first is the leader. */
    static Members healthy(int... ordinals) {
        List<Member> all = IntStream.range(0, 3).mapToObj(it -> new Member("main-" + it, "id-" + it, false)).toList();
        return new Members(all, IntStream.of(ordinals).mapToObj(it -> new Endpoint(all.get(it), "", it == 0)).toList());
    }

    static Pod pod(int ordinal, boolean ready) {
        return new PodBuilder().withNewMetadata().withName("main-" + ordinal).endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready ? "True" : "False")
                .endCondition()
                .endStatus()
                .build();
    }
}
