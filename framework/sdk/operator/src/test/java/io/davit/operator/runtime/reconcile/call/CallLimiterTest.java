package io.davit.operator.runtime.reconcile.call;

import static io.davit.operator.runtime.reconcile.call.CallLimiter.Priority.CHANGE;
import static io.davit.operator.runtime.reconcile.call.CallLimiter.Priority.RESYNC;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.call.CallLimiter.Priority;
import io.davit.operator.runtime.reconcile.call.CallLimiter.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallLimiterTest {
    private final List<String> enqueued = new ArrayList<>();
    private CallLimiter limiter = newLimiter(1);

    @Test
    void eachMethodHasItsOwnSlots() {
        assertThat(reconcile("a/1", CHANGE)).isPresent();

        assertThat(reconcile("a/2", CHANGE)).isEmpty();
        assertThat(limiter.tryAcquire("other", "other", key("a/2"), CHANGE)).isPresent();
        assertThat(limiter.waitingCount()).isEqualTo(1);
    }

    @Test
    void changesGoFirstAndNamespacesTakeTurns() {
        Slot running = reconcile("a/0", CHANGE).orElseThrow();
        List.of("a/resync", "a/edited", "c/resync").forEach(name -> reconcile(name, RESYNC));
        List.of("a/1", "a/2", "a/edited", "b/1", "b/2", "a/1").forEach(name -> reconcile(name, CHANGE));

        running.release();
        while (limiter.waitingCount() > 0) {
            reconcile(enqueued.getLast(), RESYNC).orElseThrow().release();
        }

        assertThat(enqueued).containsExactly("a/1", "b/1", "a/2", "b/2", "a/edited", "a/resync", "c/resync");
    }

    @Test
    void newcomerCannotTakeASlotThatIsReserved() {
        Slot running = reconcile("a/1", CHANGE).orElseThrow();
        reconcile("a/2", RESYNC);
        running.release();

        assertThat(reconcile("a/3", CHANGE)).isEmpty();
        assertThat(reconcile("a/2", RESYNC)).isPresent();
    }

    @Test
    void slotIsPassedOnIfItsResourceNoLongerWantsIt() {
        Slot running = reconcile("a/1", CHANGE).orElseThrow();
        List.of("a/paused", "a/moved", "a/deleted", "a/last").forEach(name -> reconcile(name, CHANGE));
        limiter.withdraw(key("a/deleted"));

        running.release();
        limiter.onReconciled(key("a/paused"));
        limiter.withdraw(key("a/moved"));

        assertThat(enqueued).containsExactly("a/paused", "a/moved", "a/last");
        assertThat(reconcile("a/last", CHANGE)).isPresent();
        assertThat(limiter.waitingCount()).isZero();
    }

    @Test
    void slotThatIsFreedDuringAReconciliationIsKeptForTheNext() {
        Slot running = reconcile("a/1", CHANGE).orElseThrow();
        assertThat(limiter.tryAcquire("sync", "sync", key("a/2"), CHANGE)).isEmpty();
        running.release();
        limiter.onReconciled(key("a/2"));

        assertThat(enqueued).containsExactly("a/2");
        assertThat(reconcile("a/3", CHANGE)).isEmpty();
        assertThat(reconcile("a/2", CHANGE)).isPresent();
    }

    @Test
    void hungCallsOfOneNamespaceLeaveSlotsForOthers() {
        limiter = newLimiter(10);
        assertThat(IntStream.range(0, 20)
                        .filter(number -> reconcile("hung/" + number, CHANGE).isPresent()))
                .hasSize(8);

        Slot other = reconcile("a/1", RESYNC).orElseThrow();
        assertThat(reconcile("a/2", RESYNC)).isEmpty();
        assertThat(reconcile("b/1", RESYNC)).isPresent();
        assertThat(reconcile("c/1", RESYNC)).isEmpty();
        other.release();

        assertThat(enqueued).containsExactly("a/2");
    }

    @Test
    void clusterScopedResourcesUseAllSlots() {
        limiter = newLimiter(10);

        assertThat(IntStream.range(0, 20)
                        .filter(number -> limiter.tryAcquire("sync", "sync", new Key(null, "n" + number), CHANGE)
                                .isPresent()))
                .hasSize(10);
    }

    private CallLimiter newLimiter(int limit) {
        return new CallLimiter(limit, (resource, reason) -> enqueued.add(resource.toString()));
    }

    private Optional<Slot> reconcile(String name, Priority priority) {
        Optional<Slot> slot = limiter.tryAcquire("sync", "sync", key(name), priority);
        limiter.onReconciled(key(name));
        return slot;
    }

    private static Key key(String name) {
        return new Key(name.substring(0, name.indexOf('/')), name.substring(name.indexOf('/') + 1));
    }
}
