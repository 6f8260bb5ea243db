package io.davit.bench;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/**
 * Measures watch fan-out: one client writes at a steady rate, and the latency is the time until the last watcher
 * receives the event.
 */
final class WatchFanoutBench {

    private static final int EVENTS_PER_SECOND = 20;
    private static final byte NEWLINE = '\n';

    /** The number of concurrent TLS handshakes. Thousands at once would time out. */
    private static final int HANDSHAKE_CONCURRENCY = 50;

    private WatchFanoutBench() {}

    /**
     * The result of a run.
     *
     * @param eventLatency the latency of each event, from sending the write until the last watcher received it
     * @param expectedDeliveryCount the expected number of deliveries
     * @param deliveryCount the actual number of deliveries
     * @param bytesPerConnection server memory per connection
     */
    record Result(LoadResult eventLatency, long expectedDeliveryCount, long deliveryCount, long bytesPerConnection) {

        double cpuMicrosPerDelivery() {
            return deliveryCount == 0 ? 0 : eventLatency.cpuTime().toNanos() / 1e3 / deliveryCount;
        }
    }

    /**
     * Runs once.
     *
     * @param watchPath a stream with one event per line
     * @param write performs the numbered write, which causes one event
     */
    static Result run(
            LoadTarget target, String watchPath, int watcherCount, Duration time, IntFunction<Mono<Void>> write) {
        int eventCount = (int) Math.max(1, time.toMillis() * EVENTS_PER_SECOND / 1000);
        DeliveryTracker tracker = new DeliveryTracker(eventCount, watcherCount);
        long memoryBefore = target.usage().residentBytes();
        ConnectionProvider connections = LoadTarget.newConnectionProvider("watchers", watcherCount);
        Disposable.Composite streams = Disposables.composite();
        try {
            HttpClient client = target.createClient(connections);
            for (int watcher = 1; watcher <= watcherCount; watcher++) {
                streams.add(watch(client, watchPath, tracker));
                if (watcher % HANDSHAKE_CONCURRENCY == 0 || watcher == watcherCount) {
                    tracker.awaitOpen(watcher);
                }
            }
            long memory = Math.max(0, target.usage().residentBytes() - memoryBefore) / watcherCount;
            return measure(target, tracker, eventCount, watcherCount, write, memory);
        } finally {
            streams.dispose();
            connections.disposeLater().block(LoadTarget.TIMEOUT);
        }
    }

    private static Result measure(
            LoadTarget target,
            DeliveryTracker tracker,
            int eventCount,
            int watcherCount,
            IntFunction<Mono<Void>> write,
            long memory) {
        Duration cpuBefore = target.usage().cpuTime();
        long start = System.nanoTime();
        for (int event = 0; event < eventCount; event++) {
            tracker.recordSend(event);
            write.apply(event).block(LoadTarget.TIMEOUT);
            sleepUntil(start + (event + 1) * TimeUnit.SECONDS.toNanos(1) / EVENTS_PER_SECOND);
        }
        tracker.awaitAll();
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        Duration cpu = target.usage().cpuTime().minus(cpuBefore);
        return new Result(
                new LoadResult(eventCount, elapsed, cpu, tracker.lastArrivalLatencies()),
                (long) eventCount * watcherCount,
                tracker.deliveryCount(),
                memory);
    }

    private static Disposable watch(HttpClient client, String path, DeliveryTracker tracker) {
        AtomicInteger lines = new AtomicInteger();
        return client.get()
                .uri(path)
                .response((response, body) -> {
                    if (response.status().code() != 200) {
                        return Mono.error(new BenchException(
                                "a watch failed with HTTP " + response.status().code()));
                    }
                    tracker.recordOpen();
                    return body.doOnNext(part -> recordEventArrivals(part, lines, tracker));
                })
                .subscribe(part -> {}, tracker::recordFailure);
    }

    private static void recordEventArrivals(ByteBuf part, AtomicInteger lines, DeliveryTracker tracker) {
        long now = System.nanoTime();
        int end = part.writerIndex();
        for (int at = part.indexOf(part.readerIndex(), end, NEWLINE);
                at >= 0;
                at = part.indexOf(at + 1, end, NEWLINE)) {
            tracker.recordArrival(lines.getAndIncrement(), now);
        }
    }

    /** Sleeps until the next write is due, to pace the load. */
    private static void sleepUntil(long deadlineNanos) {
        long left = deadlineNanos - System.nanoTime();
        if (left > 0) {
            LockSupport.parkNanos(left);
        }
    }

    /** The send and arrival times of each event. */
    private static final class DeliveryTracker {

        private final int watcherCount;
        private final long[] sendTimeNanos;
        private final AtomicLongArray lastArrivalNanos;
        private final AtomicIntegerArray deliveryCountsByEvent;
        private final AtomicLong deliveryCount = new AtomicLong();
        private final Semaphore openedWatches = new Semaphore(0);
        private final CountDownLatch pendingEvents;
        private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

        DeliveryTracker(int eventCount, int watcherCount) {
            this.watcherCount = watcherCount;
            this.sendTimeNanos = new long[eventCount];
            this.lastArrivalNanos = new AtomicLongArray(eventCount);
            this.deliveryCountsByEvent = new AtomicIntegerArray(eventCount);
            this.pendingEvents = new CountDownLatch(eventCount);
        }

        void recordOpen() {
            openedWatches.release();
        }

        void recordSend(int event) {
            sendTimeNanos[event] = System.nanoTime();
        }

        void recordArrival(int event, long time) {
            if (event >= sendTimeNanos.length) {
                return;
            }
            deliveryCount.incrementAndGet();
            lastArrivalNanos.accumulateAndGet(event, time, Math::max);
            if (deliveryCountsByEvent.incrementAndGet(event) == watcherCount) {
                pendingEvents.countDown();
            }
        }

        void recordFailure(Throwable thrown) {
            failure.compareAndSet(null, thrown);
            openedWatches.release(watcherCount);
        }

        /** Waits until the given number of watches are open. Later ones have not been started yet. */
        void awaitOpen(int count) {
            boolean all;
            try {
                all = openedWatches.tryAcquire(count, LoadTarget.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BenchException("interrupted", e);
            }
            Throwable thrown = failure.get();
            if (thrown != null) {
                throw new BenchException("a watch could not be opened: " + thrown.getMessage(), thrown);
            }
            if (!all) {
                throw new BenchException("only " + openedWatches.availablePermits() + " of " + count
                        + " watches opened within " + LoadTarget.TIMEOUT.toSeconds() + " s");
            }
            openedWatches.release(count);
        }

        /** Waits for all events or a timeout. Missing events show up in the delivery count. */
        void awaitAll() {
            await(pendingEvents);
        }

        long deliveryCount() {
            return deliveryCount.get();
        }

        long[] lastArrivalLatencies() {
            long[] nanos = new long[sendTimeNanos.length];
            Arrays.setAll(nanos, event -> Math.max(0, lastArrivalNanos.get(event) - sendTimeNanos[event]));
            return nanos;
        }

        private static void await(CountDownLatch latch) {
            try {
                if (!latch.await(LoadTarget.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    return;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BenchException("interrupted", e);
            }
        }
    }
}
