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
    private final Consumer<K> enqueueCallback;
    private final Map<K, Instant> dueTimeByKey = new HashMap<>();
    private final TreeMap<Instant, List<K>> keysByDueTime = new TreeMap<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("operator-alarms").factory());
    private final Runnable enqueueDueTask = this::enqueueDueKeys;
    private @Nullable ScheduledFuture<?> nextWakeUp;

    public RequeueTimer(OperatorClock clock, Consumer<K> enqueueCallback) {
        this.clock = clock;
        this.enqueueCallback = enqueueCallback;
        clock.onAdvance(enqueueDueTask);
    }

    /** Schedules the key, replacing any earlier schedule. */
    public synchronized void schedule(K key, Instant time) {
        remove(key);
        dueTimeByKey.put(key, time);
        keysByDueTime.computeIfAbsent(time, any -> new ArrayList<>(1)).add(key);
        if (keysByDueTime.firstKey().equals(time)) {
            scheduleNextWakeUp();
        }
    }

    public synchronized void cancel(K key) {
        remove(key);
    }

    /** Returns whether a key is due but has not been enqueued yet. */
    public synchronized boolean hasDueKeys() {
        return !keysByDueTime.isEmpty() && !keysByDueTime.firstKey().isAfter(clock.now());
    }

    @Override
    public void close() {
        clock.forget(enqueueDueTask);
        scheduler.shutdownNow();
    }

    private void enqueueDueKeys() {
        pollDueKeys().forEach(enqueueCallback);
    }

    private synchronized List<K> pollDueKeys() {
        List<K> due = new ArrayList<>();
        Instant now = clock.now();
        while (!keysByDueTime.isEmpty() && !keysByDueTime.firstKey().isAfter(now)) {
            due.addAll(keysByDueTime.pollFirstEntry().getValue());
        }
        due.forEach(dueTimeByKey::remove);
        scheduleNextWakeUp();
        return due;
    }

    private void remove(K key) {
        Instant time = dueTimeByKey.remove(key);
        if (time != null) {
            keysByDueTime.computeIfPresent(time, (any, keys) -> {
                keys.remove(key);
                return keys.isEmpty() ? null : keys;
            });
        }
    }

    private void scheduleNextWakeUp() {
        if (nextWakeUp != null) {
            nextWakeUp.cancel(false);
        }
        if (!keysByDueTime.isEmpty() && !scheduler.isShutdown()) {
            long wait = Duration.between(clock.now(), keysByDueTime.firstKey()).toMillis() + 1;
            nextWakeUp =
                    scheduler.schedule(enqueueDueTask, Math.clamp(wait, 0, MAX_WAIT_MILLIS), TimeUnit.MILLISECONDS);
        }
    }
}
