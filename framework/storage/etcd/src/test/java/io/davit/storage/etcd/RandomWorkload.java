package io.davit.storage.etcd;

import static io.davit.storage.etcd.LinearizabilityChecker.ABSENT_VALUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.Store;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import io.davit.storage.etcd.LinearizabilityChecker.Action;
import io.davit.storage.etcd.LinearizabilityChecker.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Clients that read and write through two servers of a shared store, while a test injects faults. */
public final class RandomWorkload implements AutoCloseable {

    private static final int KEY_COUNT = 6;
    private static final int CLIENT_COUNT = 6;

    private final Map<String, List<Step>> history = new ConcurrentHashMap<>();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean done = new AtomicBoolean();
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENT_COUNT);
    private final List<Future<?>> running = new ArrayList<>();
    private final RecordingWatchListener watch = new RecordingWatchListener();
    private final RecordingWatchListener otherWatch = new RecordingWatchListener();
    private final Store one;
    private final Store other;

    public RandomWorkload(Store one, Store other) {
        this.one = one;
        this.other = other;
        long start = one.revision();
        one.watch("", start, watch);
        other.watch("", start, otherWatch);
        for (int i = 0; i < CLIENT_COUNT; i++) {
            Client client = new Client(i % 2 == 0 ? one : other, i, history, acknowledged);
            running.add(clients.submit(() -> client.runUntil(done)));
        }
    }

    public void awaitMoreWrites() {
        int target = acknowledged.size() + 50;
        Await.atMost(Duration.ofMinutes(1)).until(acknowledged::size, count -> count >= target);
    }

    /** Verifies that the results are linearizable, and that both servers have published every write in order. */
    public List<Long> stopAndVerify() throws Exception {
        close();
        for (Future<?> client : running) {
            client.get();
        }
        awaitCatchUp(one);
        awaitCatchUp(other);

        assertThat(acknowledged).hasSizeGreaterThan(100);
        assertThat(watch.revisions()).isSorted().doesNotHaveDuplicates().containsAll(acknowledged);
        assertThat(otherWatch.revisions()).isEqualTo(watch.revisions());
        assertThat(history)
                .allSatisfy((key, steps) -> assertThat(LinearizabilityChecker.isLinearizable(steps))
                        .as(key)
                        .isTrue());
        return watch.revisions();
    }

    @Override
    public void close() {
        done.set(true);
        clients.close();
    }

    /** A database that was just suspended may take longer than a client's timeout. */
    private static void awaitCatchUp(Store store) {
        Await.atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(UnavailableException.class)
                .untilAsserted(store::catchUp);
    }

    /** Reads and writes some keys, and records the results. */
    private record Client(Store store, int number, Map<String, List<Step>> history, Set<Long> acknowledged) {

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
                                .map(Client::valueAsString)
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
