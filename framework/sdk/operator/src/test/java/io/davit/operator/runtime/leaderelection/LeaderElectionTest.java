package io.davit.operator.runtime.leaderelection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.schedule.ManualTime;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each replica has a clock of its own, which the test moves. */
class LeaderElectionTest {

    private static final LeaseTimes LEASE_TIMES =
            new LeaseTimes(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));

    private static TestServer server;

    private final List<String> events = new ArrayList<>();

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void deleteLease() {
        server.client().leases().inNamespace("default").withName("operator").delete();
    }

    private LeaderElection newElection(String name, AtomicLong seconds) {
        return new LeaderElection(
                server.client(),
                "default",
                "operator",
                name,
                LEASE_TIMES,
                new ManualTime(() -> Duration.ofSeconds(seconds.get()).toNanos()).clock(),
                () -> events.add(name + " leads"),
                () -> events.add(name + " follows"));
    }

    @Test
    void standbyAcquiresLeaseAfterExpiry() {
        AtomicLong time = new AtomicLong(100);
        LeaderElection one = newElection("one", time);
        LeaderElection other = newElection("other", time);

        one.tryAcquireOrRenew();
        other.tryAcquireOrRenew();
        assertThat(one.isLeading()).isTrue();
        assertThat(other.isLeading()).isFalse();

        time.addAndGet(14);
        other.tryAcquireOrRenew();
        assertThat(other.isLeading()).isFalse();

        time.addAndGet(1);
        other.tryAcquireOrRenew();
        assertThat(other.isLeading()).isTrue();
        assertThat(one.isLeading())
                .as("its deadline is over before the Lease is")
                .isFalse();

        one.tryAcquireOrRenew();
        assertThat(events).containsExactly("one leads", "other leads", "one follows");
    }

    @Test
    void doesNotAcquireRenewedLeaseDespiteClockSkew() {
        AtomicLong time = new AtomicLong(100);
        AtomicLong ahead = new AtomicLong(100_000);
        LeaderElection one = newElection("one", time);
        LeaderElection other = newElection("other", ahead);

        one.tryAcquireOrRenew();
        for (int i = 0; i < 10; i++) {
            other.tryAcquireOrRenew();
            time.addAndGet(9);
            ahead.addAndGet(9);
            one.tryAcquireOrRenew();
        }

        assertThat(one.isLeading()).isTrue();
        assertThat(events).containsExactly("one leads");
    }

    @Test
    void stopsLeadingAfterProcessPauseUntilLeaseIsRenewed() {
        AtomicLong time = new AtomicLong(100);
        LeaderElection one = newElection("one", time);
        one.tryAcquireOrRenew();

        time.addAndGet(60);
        assertThat(one.isLeading()).isFalse();

        one.tryAcquireOrRenew();
        assertThat(one.isLeading()).isTrue();
    }

    @Test
    void startsANewTermOnlyIfAnotherReplicaMayHaveLed() {
        AtomicLong time = new AtomicLong(100);
        LeaderElection one = newElection("one", time);
        LeaderElection other = newElection("other", time);
        one.tryAcquireOrRenew();
        int first = one.term();

        time.addAndGet(60);
        one.tryAcquireOrRenew();
        assertThat(one.term()).as("after an outage").isEqualTo(first);

        for (LeaderElection next : List.of(other, one)) {
            next.tryAcquireOrRenew();
            time.addAndGet(15);
            next.tryAcquireOrRenew();
        }
        assertThat(events).endsWith("other leads", "one follows", "one leads");
        assertThat(one.term()).isEqualTo(first + 1);
    }

    @Test
    void releasesTheLeaseOnStop() throws InterruptedException {
        LeaderElection one = newElection("one", new AtomicLong(100));
        one.start();
        TestServer.await("one leads", one::isLeading);

        one.close();

        Lease lease = server.client()
                .leases()
                .inNamespace("default")
                .withName("operator")
                .get();
        assertThat(lease.getSpec().getHolderIdentity()).isEmpty();
    }

    @Test
    void rejectsTimingsTooShortForARenewal() {
        assertThatThrownBy(() -> new LeaseTimes(Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofSeconds(2)))
                .hasMessageContaining("renew-deadline");
    }
}
