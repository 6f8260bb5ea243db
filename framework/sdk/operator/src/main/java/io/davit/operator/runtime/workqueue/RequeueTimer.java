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

    private static final long MAX_WAIT_MILLIS = Duration.ofHours(1).toMillis();

    private final OperatorClock clock;
    private final Consumer<K> enqueue;
    private final Map<K, Instant> dueTimes = new HashMap<>();
    private final TreeMap<Instant, List<K>> queue = new TreeMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("operator-alarms").factory());
    private final Runnable onDue = this::onDue;
    private @Nullable ScheduledFuture<?> nextWakeUp;

    public RequeueTimer(OperatorClock clock, Consumer<K> enqueue) {
        this.clock = clock;
        this.enqueue = enqueue;
        clock.onAdvance(onDue);
    }

    /** Schedules the key, replacing any earlier schedule. */
    public synchronized void schedule(K resource, Instant time) {
        remove(resource);
        dueTimes.put(resource, time);
        queue.computeIfAbsent(time, any -> new ArrayList<>(1)).add(resource);
        if (queue.firstKey().equals(time)) {
            scheduleNext();
        }
    }

    public synchronized void cancel(K resource) {
        remove(resource);
    }

    /** Returns whether a key is due but has not been enqueued yet. */
    public synchronized boolean isDue() {
        return !queue.isEmpty() && !queue.firstKey().isAfter(clock.now());
    }

    @Override
    public void close() {
        clock.forget(onDue);
        timer.shutdownNow();
    }

    private void onDue() {
        pollDue().forEach(enqueue);
    }

    private synchronized List<K> pollDue() {
        List<K> due = new ArrayList<>();
        Instant now = clock.now();
        while (!queue.isEmpty() && !queue.firstKey().isAfter(now)) {
            due.addAll(queue.pollFirstEntry().getValue());
        }
        due.forEach(dueTimes::remove);
        scheduleNext();
        return due;
    }

    private void remove(K resource) {
        Instant time = dueTimes.remove(resource);
        if (time != null) {
            queue.computeIfPresent(time, (any, resources) -> {
                resources.remove(resource);
                return resources.isEmpty() ? null : resources;
            });
        }
    }

    private void scheduleNext() {
        if (nextWakeUp != null) {
            nextWakeUp.cancel(false);
        }
        if (!queue.isEmpty() && !timer.isShutdown()) {
            long wait = Duration.between(clock.now(), queue.firstKey()).toMillis() + 1;
            nextWakeUp = timer.schedule(onDue, Math.clamp(wait, 0, MAX_WAIT_MILLIS), TimeUnit.MILLISECONDS);
        }
    }
}
