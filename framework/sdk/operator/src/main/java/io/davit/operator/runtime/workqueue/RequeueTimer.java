package io.davit.operator.runtime.workqueue;

import io.davit.operator.runtime.schedule.OperatorClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Requeues keys at a scheduled time, with at most one entry per key and one timer for all. */
public final class RequeueTimer<K> implements AutoCloseable {

    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private final OperatorClock clock;
    private final boolean coarse;
    private final Consumer<K> enqueueCallback;
    private final Map<K, Instant> dueTimeByKey = new HashMap<>();
    private final TreeMap<Instant, List<K>> keysByDueTime = new TreeMap<>();
    private final Runnable enqueueDueTask = this::enqueueDueKeys;
    private @Nullable Future<?> nextWakeUp;
    private boolean closed;

    public RequeueTimer(OperatorClock clock, Consumer<K> enqueueCallback) {
        this(clock, false, enqueueCallback);
    }

    /** @param coarse whether to wake up only at whole seconds, so that the keys of one second share the cost of waking up */
    RequeueTimer(OperatorClock clock, boolean coarse, Consumer<K> enqueueCallback) {
        this.coarse = coarse;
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
    public synchronized void close() {
        clock.forget(enqueueDueTask);
        closed = true;
        scheduleNextWakeUp();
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
        if (!keysByDueTime.isEmpty() && !closed) {
            Instant first = keysByDueTime.firstKey();
            Instant wakeUp = coarse && first.getNano() > 0 ? Instant.ofEpochSecond(first.getEpochSecond() + 1) : first;
            Duration wait = Duration.between(clock.now(), wakeUp);
            nextWakeUp = clock.platform()
                    .schedule("requeue", wait.compareTo(MAX_WAIT) < 0 ? wait : MAX_WAIT, enqueueDueTask);
        }
    }
}
