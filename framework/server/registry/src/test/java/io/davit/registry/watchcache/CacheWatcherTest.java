package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.registry.memory.ObjectMemory;
import io.davit.registry.metrics.Metrics;
import io.davit.storage.ForwardingStore;
import io.davit.storage.Outcome;
import io.davit.storage.Store;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import io.davit.storage.memory.MemoryStore;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CacheWatcherTest {

    private static final byte[] OBJECT_JSON =
            "{\"apiVersion\":\"v1\",\"kind\":\"Thing\",\"metadata\":{\"name\":\"a\"}}".getBytes(StandardCharsets.UTF_8);

    @Test
    void deliversPendingEventsBeforeTermination() {
        try (MemoryStore store = MemoryStore.create();
                WatchCache cache = WatchCache.open(store, "/registry/things/", account())) {
            CacheWatcher watcher = cache.watch(cache.revision(), () -> {});
            store.compareAndSet("/registry/things/a", 0, OBJECT_JSON);
            assertThat(cache.get("/registry/things/a")).isNotNull();

            cache.close();

            assertThat(watcher.isTerminated()).isTrue();
            assertThat(watcher.fellBehind()).isFalse();
            assertThat(watcher.hasNext()).isTrue();
            assertThat(watcher.next()).isNotNull();
            assertThat(watcher.hasNext()).isFalse();
        }
    }

    @Test
    void aValueFromAnotherProgramAffectsOnlyItself() {
        try (MemoryStore store = MemoryStore.create();
                WatchCache cache = WatchCache.open(store, "/registry/things/", account())) {
            store.compareAndSet("/registry/things/a", 0, "{oops".getBytes(StandardCharsets.UTF_8));
            store.compareAndSet(
                    "/registry/things/b",
                    0,
                    "{\"metadata\": {\"name\": \"b\"}, \"kind\": \"Thing\"}".getBytes(StandardCharsets.UTF_8));

            List<CachedObject> objects = cache.list("/registry/things/").objects();

            assertThatThrownBy(objects.getFirst()::json).hasMessageContaining("is not a Kubernetes object");
            assertThat(objects.getLast().json())
                    .asString()
                    .isEqualTo("{\"kind\":\"Thing\",\"metadata\":{\"resourceVersion\":\"3\",\"name\":\"b\"}}");
        }
    }

    @Test
    void expiresOnlyTheWatchesFromASkippedRevision() {
        List<WatchListener> listeners = new ArrayList<>();
        try (Store store = new ForwardingStore(MemoryStore.create()) {
                    @Override
                    public Subscription watch(String prefix, long revision, WatchListener listener) {
                        listeners.add(listener);
                        return () -> {};
                    }
                };
                WatchCache cache = WatchCache.open(store, "/registry/things/", account())) {
            CacheWatcher current = cache.watch(1, () -> {});
            CacheWatcher ahead = cache.watch(7, () -> {});

            listeners.getFirst().skipped(1, 100);
            listeners.getFirst().progress(100);

            assertThat(current.isTerminated()).isFalse();
            assertThat(ahead.isTerminated()).isTrue();
            assertThatThrownBy(() -> cache.watch(7, () -> {})).hasMessage("too old resource version: 7 (100)");
            assertThat(cache.watch(1, () -> {}).revision()).isEqualTo(100);
            assertThat(cache.watch(100, () -> {}).isTerminated()).isFalse();
        }
    }

    @Test
    void reportsWhetherBacklogIsWithinByteLimit() {
        try (MemoryStore store = MemoryStore.create();
                WatchCache cache = WatchCache.open(store, "/registry/things/", account())) {
            CacheWatcher watcher = cache.watch(cache.revision(), () -> {});
            store.compareAndSet("/registry/things/a", 0, OBJECT_JSON);
            assertThat(watcher.isBacklogWithin(500)).isTrue();

            store.compareAndSet("/registry/things/b", 0, OBJECT_JSON);
            assertThat(watcher.isBacklogWithin(500)).isFalse();

            assertThat(watcher.next()).isNotNull();
            assertThat(watcher.isBacklogWithin(500)).isTrue();
        }
    }

    @Test
    void cachesUpToThreeEncodingsPerEvent() {
        CacheEvent event = new CacheEvent(1, "/registry/things/a", null, null, 0, 1);
        List<String> created = new ArrayList<>();

        for (String kind : List.of("a", "b", "a", "c", "d", "b", "c", "d")) {
            byte[] frame = event.getOrEncodeFrame(kind, () -> {
                created.add(kind);
                return kind.getBytes(StandardCharsets.UTF_8);
            });
            assertThat(frame).asString(StandardCharsets.UTF_8).isEqualTo(kind);
        }

        assertThat(created).containsExactly("a", "b", "c", "d", "d");
    }

    @Test
    void restartTerminatesWatchesAndExpiresOlderRevisions() {
        try (MemoryStore store = MemoryStore.create();
                WatchCache cache = WatchCache.open(store, "/registry/things/", account())) {
            long before = cache.revision();
            CacheWatcher watcher = cache.watch(before, () -> {});
            store.compareAndSet("/registry/definitions/things", 0, OBJECT_JSON);

            cache.restartWatches(store.revision());

            assertThat(watcher.isTerminated()).isTrue();
            assertThatThrownBy(() -> cache.watch(before, () -> {}))
                    .hasMessage("too old resource version: " + before + " (" + store.revision() + ")");
            assertThat(cache.watch(cache.revision(), () -> {}).isTerminated()).isFalse();
        }
    }

    @Test
    void terminatesSlowWatcherAndResumesWithoutGap() {
        try (MemoryStore store = MemoryStore.create();
                WatchCache cache = WatchCache.open(store, "/registry/things/", account())) {
            long start = cache.revision();
            CacheWatcher slow = cache.watch(start, () -> {});
            long written = 0;
            for (int i = 0; i < 20_002; i++) {
                if (!(store.compareAndSet("/registry/things/a", written, OBJECT_JSON)
                        instanceof Outcome.Committed done)) {
                    throw new AssertionError("nobody else writes");
                }
                written = done.revision();
            }
            assertThat(slow.isTerminated()).isTrue();
            assertThat(slow.fellBehind()).isTrue();

            CacheWatcher resumed = cache.watch(start, () -> {});
            long last = start;
            for (CacheEvent event = resumed.next(); event != null; event = resumed.next()) {
                assertThat(event.revision()).isEqualTo(last + 1);
                last = event.revision();
            }
            assertThat(last).isEqualTo(written);
        }
    }

    @Test
    void terminatesOnlyTheWatcherOverTheByteLimit() {
        ChangeLogBudget budget = new ChangeLogBudget(1_000_000);
        try (MemoryStore store = MemoryStore.create();
                WatchCache cache = WatchCache.open(store, "/registry/things/", account(), budget)) {
            CacheWatcher stopped = cache.watch(cache.revision(), () -> {});
            CacheWatcher reading = cache.watch(cache.revision(), () -> {});
            long before = terminatedWatchers();

            for (int i = 0; i < 50; i++) {
                assertThat(store.compareAndSet("/registry/things/a", i == 0 ? 0 : store.revision(), largeObject()))
                        .isInstanceOf(Outcome.Committed.class);
                assertThat(reading.next()).isNotNull();
            }

            assertThat(stopped.fellBehind()).isTrue();
            assertThat(reading.isTerminated()).isFalse();
            assertThat(terminatedWatchers()).isEqualTo(before + 1);
        }
    }

    @Test
    void evictsFromLargestChangeLogFirst() {
        ChangeLogBudget budget = new ChangeLogBudget(1_000_000);
        try (MemoryStore store = MemoryStore.create();
                WatchCache many = WatchCache.open(store, "/registry/many/", account(), budget);
                WatchCache few = WatchCache.open(store, "/registry/few/", account(), budget)) {
            CacheWatcher ofMany = many.watch(many.revision(), () -> {});
            for (int i = 0; i < 9; i++) {
                store.compareAndSet("/registry/many/" + i, 0, largeObject());
            }
            CacheWatcher ofFew = few.watch(few.revision(), () -> {});
            store.compareAndSet("/registry/few/a", 0, largeObject());

            assertThat(ofMany.fellBehind()).isTrue();
            assertThat(ofFew.fellBehind()).isFalse();
            assertThat(ofFew.next()).isNotNull();
        }
    }

    @Test
    void replaysStoreHistoryOnceDespiteConcurrentWrites() {
        AtomicInteger watches = new AtomicInteger();
        try (MemoryStore inner = MemoryStore.create();
                WatchCache cache =
                        WatchCache.open(storeThatWritesOnWatch(inner, watches), "/registry/things/", account())) {
            long start = cache.revision();
            for (int i = 0; i < 400; i++) { // more than the log keeps
                inner.compareAndSet("/registry/things/" + i, 0, largeObject());
            }
            watches.set(0);

            CacheWatcher resumed = cache.watch(start, () -> {});

            assertThat(watches).hasValue(1);
            for (long revision = start + 1; revision <= inner.revision(); revision++) {
                assertThat(resumed.next()).extracting(CacheEvent::revision).isEqualTo(revision);
            }
            assertThat(resumed.next()).isNull();
        }
    }

    private static Store storeThatWritesOnWatch(Store inner, AtomicInteger watches) {
        return new ForwardingStore(inner) {
            @Override
            public Subscription watch(String prefix, long revision, WatchListener listener) {
                if (watches.incrementAndGet() < 10) {
                    inner.compareAndSet("/registry/things/after-" + inner.revision(), 0, largeObject());
                }
                return super.watch(prefix, revision, listener);
            }
        };
    }

    private static byte[] largeObject() {
        String text = "x".repeat(50_000);
        return ("{\"apiVersion\":\"v1\",\"kind\":\"Thing\",\"metadata\":{\"name\":\"a\"},\"text\":\"" + text + "\"}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static long terminatedWatchers() {
        return Metrics.TERMINATED_WATCHERS.series().values().stream()
                .mapToLong(CounterDataPoint::getLongValue)
                .sum();
    }

    private static ObjectMemory.Account account() {
        return new ObjectMemory().openAccount(key -> "");
    }
}
