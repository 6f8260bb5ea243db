package io.davit.operator.runtime.workqueue;

import io.davit.operator.runtime.schedule.OperatorClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Requeues keys at a scheduled time, with at most one entry per key and one thread for all. */
public final class RequeueTimer<K> implements AutoCloseable {

    private static final long LONGEST_WAIT = Duration.ofHours(1).toMillis();

    private final OperatorClock clock;
    private final Consumer<K> wake;
    private final Map<K, Instant> times = new HashMap<>();
    private final TreeMap<Instant, List<K>> queue = new TreeMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("operator-alarms").factory());
    private final Runnable ring = this::ring;
    private @Nullable ScheduledFuture<?> next;

    public RequeueTimer(OperatorClock clock, Consumer<K> wake) {
        this.clock = clock;
        this.wake = wake;
        clock.onAdvance(ring);
    }

    /** Schedules the key, replacing any earlier schedule. */
    public synchronized void set(K resource, Instant time) {
        remove(resource);
        times.put(resource, time);
        queue.computeIfAbsent(time, any -> new ArrayList<>(1)).add(resource);
        if (queue.firstKey().equals(time)) {
            plan();
        }
    }

    public synchronized void clear(K resource) {
        remove(resource);
    }

    /** Returns whether a key is due but has not been enqueued yet. */
    public synchronized boolean isDue() {
        return !queue.isEmpty() && !queue.firstKey().isAfter(clock.now());
    }

    @Override
    public void close() {
        clock.forget(ring);
        timer.shutdownNow();
    }

    private void ring() {
        due().forEach(wake);
    }

    private synchronized List<K> due() {
        List<K> due = new ArrayList<>();
        Instant now = clock.now();
        while (!queue.isEmpty() && !queue.firstKey().isAfter(now)) {
            due.addAll(queue.pollFirstEntry().getValue());
        }
        due.forEach(times::remove);
        plan();
        return due;
    }

    private void remove(K resource) {
        Instant time = times.remove(resource);
        if (time != null) {
            queue.computeIfPresent(time, (any, resources) -> {
                resources.remove(resource);
                return resources.isEmpty() ? null : resources;
            });
        }
    }

    private void plan() {
        if (next != null) {
            next.cancel(false);
        }
        if (!queue.isEmpty() && !timer.isShutdown()) {
            long wait = Duration.between(clock.now(), queue.firstKey()).toMillis() + 1;
            next = timer.schedule(ring, Math.clamp(wait, 0, LONGEST_WAIT), TimeUnit.MILLISECONDS);
        }
    }
}
