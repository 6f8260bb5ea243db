package io.davit.operator.runtime.reconcile.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator with one slot for each method, which the call for the resource {@code slow} occupies. */
class WaitingCallsTest {

    @Operator(name = "sites")
    final class Accounts {
        @External
        void open(Site site, Progress<Void> progress) throws InterruptedException {
            log.add("open " + Resources.name(site));
            if (Resources.name(site).equals("slow")) {
                response.await();
            }
        }

        @Cleanup("open")
        void close(Site site) {
            log.add("close " + Resources.name(site));
        }
    }

    @Operator(name = "sites")
    final class Streams {
        @External(keep = true, endless = true)
        String follow(Site site, Progress<String> progress) throws InterruptedException {
            log.add("follow " + Resources.name(site));
            response.await();
            return "ended";
        }
    }

    @Operator(name = "sites")
    final class Hasty {
        @External(keep = true, timeout = "1m")
        void open(Site site, Progress<Void> progress) throws InterruptedException {
            new Accounts().open(site, progress);
        }
    }

    @Operator(name = "sites")
    final class Picky {
        volatile boolean rejecting = true;

        @External
        String id(Site site) throws InterruptedException {
            new Accounts().open(site, ignored -> {});
            if (rejecting) {
                throw new Stalled("Rejected", "the service rejects the plan");
            }
            return "account-1";
        }

        @Cleanup
        void close(Site site, Optional<String> id) {
            log.add("close " + id.orElse("nothing"));
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final CountDownLatch response = new CountDownLatch(1);

    @BeforeEach
    void limit() {
        operator.limitCalls(1);
    }

    @Test
    void readyResourceStaysReadyWhileItsResyncWaits() {
        operator.start(new Accounts());
        createReady("a");
        operator.advance(Duration.ofMinutes(10));
        occupySlot();

        assertThat(operator.reconcile("a").hasProblems()).isFalse();

        assertThat(operator.running().waitingCallCount()).isEqualTo(1);
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void readyResourceStaysReadyAfterARestartUntilItIsEdited() {
        operator.start(new Accounts());
        createReady("a");
        operator.start(new Accounts());
        occupySlot();

        operator.reconcile("a");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");

        namespace.edit("a", "note: edited");
        assertThat(operator.problemsOf(operator.reconcile("a")))
                .containsExactly("Progressing open: waits for the calls of other resources to end");
        assertThat(log).containsExactly("open slow");
    }

    @Test
    void cleanupsDoNotWaitAndEditsGoBeforeResyncsAndAPausedResourceGivesUpItsPlace() {
        operator.start(new Accounts());
        List<String> names = List.of("resynced", "paused", "edited", "deleted");
        names.forEach(this::createReady);
        operator.advance(Duration.ofMinutes(10));
        occupySlot();
        namespace.edit("paused", "note: edited");
        namespace.edit("edited", "note: edited");
        namespace.delete(Site.class, "deleted");
        names.forEach(operator::reconcile);
        namespace.annotate("paused", "davit.io/paused", "true");
        assertThat(operator.running().waitingCallCount()).isEqualTo(3);

        operator.startQueue();
        response.countDown();

        TestServer.await("the resync", () -> log.contains("open resynced"));
        assertThat(log).containsExactly("open slow", "close deleted", "open edited", "open resynced");
    }

    @Test
    void cleanupRepeatsACallThatHasStalledWhileAllSlotsAreOccupied() {
        Picky picky = new Picky();
        operator.start(picky);
        namespace.createSite("a", 1);
        operator.reconcile("a");
        operator.awaitCalls();
        operator.reconcile("a");
        picky.rejecting = false;
        occupySlot();

        namespace.delete(Site.class, "a");
        operator.reconcile("a");

        TestServer.await("the cleanup", () -> log.getLast().startsWith("close"));
        assertThat(log).containsExactly("open slow", "open a", "close account-1");
    }

    @Test
    void waitingDoesNotCountTowardTheTimeout() {
        operator.start(new Hasty());
        occupySlot();
        namespace.createSite("a", 1);
        operator.reconcile("a");

        operator.advance(Duration.ofMinutes(2));
        operator.reconcile("slow");
        operator.awaitCalls();

        complete("a");
        assertThat(log).containsExactly("open slow", "open a");
    }

    @Test
    void endlessCallsDoNotCount() {
        operator.start(new Streams());
        for (String name : List.of("a", "b")) {
            namespace.createSite(name, 1);
            operator.reconcile(name);
        }

        TestServer.await("both run", () -> log.containsAll(List.of("follow a", "follow b")));
        assertThat(operator.running().waitingCallCount()).isZero();
    }

    private void createReady(String name) {
        namespace.createSite(name, 1);
        complete(name);
    }

    private void complete(String name) {
        operator.reconcile(name);
        operator.awaitCalls();
        operator.reconcile(name);
        assertThat(namespace.condition(name, "Ready")).startsWith("True");
    }

    private void occupySlot() {
        log.clear();
        namespace.createSite("slow", 1);
        operator.reconcile("slow");
        TestServer.await("the slow call runs", () -> log.contains("open slow"));
    }
}
