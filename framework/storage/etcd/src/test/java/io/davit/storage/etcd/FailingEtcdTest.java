package io.davit.storage.etcd;

import static io.davit.storage.etcd.LinearizabilityChecker.ABSENT_VALUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import io.davit.storage.etcd.LinearizabilityChecker.Action;
import io.davit.storage.etcd.LinearizabilityChecker.Step;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** etcd failures, as clients observe them. */
@NeedsEtcd
@Timeout(180)
class FailingEtcdTest {

    private static final int KEY_COUNT = 6;

    @TempDir
    Path tempDir;

    @Test
    void failsFastWhenEtcdIsUnreachable() throws IOException {
        try (Socket silent = new Socket()) { // Reserves the port without listening.
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String url = "http://127.0.0.1:" + silent.getLocalPort();
            assertThatThrownBy(() -> EtcdStore.open(EtcdOptions.at(URI.create(url))))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining(url)
                    .hasMessageContaining("refused");
        }
    }

    @Test
    void reportsUnknownOutcomeForTimedOutWrite() {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"));
                EtcdStore store = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
            etcd.suspend();
            assertThatThrownBy(() -> store.compareAndSet("/registry/a", 0, new byte[1]))
                    .isInstanceOf(UnknownOutcomeException.class);
            assertThatThrownBy(() -> store.get("/registry/a")).isInstanceOf(UnavailableException.class);
            etcd.resume();
            assertThat(store.get("/registry/b")).isEmpty();
        }
    }

    @Test
    void failsWhenMissedRevisionsAreCompacted() throws Exception {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"));
                RawEtcdClient otherClient = new RawEtcdClient(etcd.url());
                TcpProxy relay = TcpProxy.start(etcd.url());
                EtcdStore store = EtcdStore.open(EtcdOptions.at(relay.url()))) {
            CompletableFuture<StoreException> lost = new CompletableFuture<>();
            store.whenLost(lost::complete);
            RecordingWatchListener watch = new RecordingWatchListener();
            store.watch("", store.revision(), watch);
            otherClient.put("/registry/a", "1");
            assertThat(watch.awaitChanges(1)).hasSize(1);

            relay.blockTraffic();
            otherClient.put("/registry/a", "2");
            otherClient.compact(otherClient.put("/registry/a", "3"));
            relay.resetAndUnblockTraffic();

            assertThat(lost.get(60, TimeUnit.SECONDS))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("start this server again");
            assertThat(watch.failure()).isSameAs(lost.join());
            assertThat(watch.changes()).hasSize(1);
            assertThatThrownBy(() -> store.get("/registry/a")).isSameAs(lost.join());
        }
    }

    @Test
    void resumesWatchAfterDisconnects() {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"));
                RawEtcdClient otherClient = new RawEtcdClient(etcd.url());
                TcpProxy relay = TcpProxy.start(etcd.url());
                EtcdStore store = EtcdStore.open(EtcdOptions.at(relay.url()))) {
            RecordingWatchListener watch = new RecordingWatchListener();
            store.watch("", store.revision(), watch);
            List<Long> written = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                relay.blockTraffic();
                written.add(otherClient.put("/registry/a", "missed"));
                relay.resetAndUnblockTraffic();
                assertThat(watch.awaitChanges(written.size()))
                        .extracting(Change::revision)
                        .isEqualTo(written);
            }
        }
    }

    @Test
    void allowsReadsAndDeletesWhenEtcdQuotaIsExceeded() {
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"), "--quota-backend-bytes=3000000");
                EtcdStore store = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100; i++) {
                            store.compareAndSet("/registry/" + i, 0, new byte[100_000]);
                        }
                    })
                    .isInstanceOf(StoreException.class)
                    .isInstanceOfSatisfying(
                            UnknownOutcomeException.class,
                            e -> assertThat(e.isTimeout()).isFalse())
                    .hasMessageContaining("etcd is full");
            Entry first = store.get("/registry/0").orElseThrow();
            assertThat(store.compareAndSet(first.key(), first.modRevision(), null))
                    .isInstanceOf(Outcome.Committed.class);
        }
    }

    @Test
    void losesNoWritesWhenMembersCrashOrHang() throws Exception {
        List<LocalEtcd> cluster = LocalEtcd.startCluster(3, tempDir);
        URI[] urls = cluster.stream().map(LocalEtcd::url).toArray(URI[]::new);
        Map<String, List<Step>> history = new ConcurrentHashMap<>();
        Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
        AtomicBoolean done = new AtomicBoolean();
        try (EtcdStore one = EtcdStore.open(EtcdOptions.at(urls));
                EtcdStore other = EtcdStore.open(EtcdOptions.at(urls[2], urls[1], urls[0]));
                ExecutorService clients = Executors.newFixedThreadPool(6)) {
            long start = one.revision();
            RecordingWatchListener watch = new RecordingWatchListener();
            other.watch("", start, watch);
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                RandomWorkloadClient client =
                        new RandomWorkloadClient(i % 2 == 0 ? one : other, i, history, acknowledged);
                running.add(clients.submit(() -> client.runUntil(done)));
            }
            for (LocalEtcd member : cluster) {
                awaitMoreWrites(acknowledged);
                member.kill();
                awaitMoreWrites(acknowledged);
                member.start();
                member.awaitReady();
            }
            for (LocalEtcd member : cluster) {
                awaitMoreWrites(acknowledged);
                member.suspend();
                awaitMoreWrites(acknowledged);
                member.resume();
            }
            done.set(true);
            for (Future<?> client : running) {
                client.get();
            }
            awaitCatchUp(other);

            assertThat(acknowledged).hasSizeGreaterThan(100);
            assertThat(watch.revisions()).isSorted().doesNotHaveDuplicates().containsAll(acknowledged);
            assertThat(replayedRevisions(one, start)).isEqualTo(watch.revisions());
            assertThat(history)
                    .allSatisfy((key, steps) -> assertThat(LinearizabilityChecker.isLinearizable(steps))
                            .as(key)
                            .isTrue());
        } finally {
            cluster.forEach(LocalEtcd::close);
        }
    }

    private static void awaitMoreWrites(Set<Long> acknowledged) {
        int target = acknowledged.size() + 50;
        Await.atMost(Duration.ofMinutes(1)).until(acknowledged::size, count -> count >= target);
    }

    /** Members that were just suspended may take longer than a client's timeout. */
    private static void awaitCatchUp(EtcdStore store) {
        Await.atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(UnavailableException.class)
                .untilAsserted(store::catchUp);
    }

    private static List<Long> replayedRevisions(EtcdStore store, long start) {
        awaitCatchUp(store);
        RecordingWatchListener recorder = new RecordingWatchListener();
        store.watch("", start, recorder);
        return recorder.changes().stream().map(Change::revision).collect(Collectors.toList());
    }

    /** Reads and writes some keys, and records the results. */
    private record RandomWorkloadClient(
            EtcdStore store, int number, Map<String, List<Step>> history, Set<Long> acknowledged) {

        void runUntil(AtomicBoolean done) {
            Random random = new Random(number);
            for (int i = 0; !done.get(); i++) {
                String key = "/registry/k" + random.nextInt(KEY_COUNT);
                Entry observed = read(key);
                if (observed != null && random.nextInt(3) > 0) {
                    write(key, observed, random.nextInt(5) == 0 ? ABSENT_VALUE : number + "." + i);
                }
                pause();
            }
        }

        /** Returns revision 0 if the key is absent, and null if there was no response. */
        private @Nullable Entry read(String key) {
            long startTime = System.nanoTime();
            try {
                Entry observed = store.get(key).orElse(new Entry(key, new byte[0], 0, 0));
                recordStep(key, new Step(startTime, System.nanoTime(), new Action.Read(valueAsString(observed))));
                return observed;
            } catch (UnavailableException e) {
                return null;
            }
        }

        private void write(String key, Entry observed, String value) {
            if (value.equals(ABSENT_VALUE) && observed.modRevision() == 0) {
                return;
            }
            Action.Write write = new Action.Write(valueAsString(observed), value);
            long startTime = System.nanoTime();
            try {
                byte @Nullable [] bytes = value.equals(ABSENT_VALUE) ? null : value.getBytes(UTF_8);
                switch (store.compareAndSet(key, observed.modRevision(), bytes)) {
                    case Outcome.Committed(long revision) -> {
                        acknowledged.add(revision);
                        recordStep(key, new Step(startTime, System.nanoTime(), write));
                    }
                    case Outcome.Stale(Entry current) -> {
                        String now = Optional.ofNullable(current)
                                .map(RandomWorkloadClient::valueAsString)
                                .orElse(ABSENT_VALUE);
                        recordStep(
                                key,
                                new Step(
                                        startTime,
                                        System.nanoTime(),
                                        new Action.ConflictWithValue(write.expectedValue(), now)));
                    }
                }
            } catch (UnknownOutcomeException e) {
                recordStep(key, new Step(startTime, Long.MAX_VALUE, write));
            } catch (UnavailableException e) {
                // The write was rejected. The linearizability check fails if it took effect.
            }
        }

        private void recordStep(String key, Step step) {
            history.compute(key, (unused, steps) -> {
                List<Step> all = steps == null ? new ArrayList<>() : steps;
                all.add(step);
                return all;
            });
        }

        private static String valueAsString(Entry entry) {
            return new String(entry.value(), UTF_8);
        }

        private static void pause() {
            try {
                Thread.sleep(5);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
