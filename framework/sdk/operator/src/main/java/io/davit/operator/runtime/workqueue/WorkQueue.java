package io.davit.operator.runtime.workqueue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.QueueMeters;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A work queue with client-go's semantics: keys are deduplicated, different keys are processed concurrently, and one
 * key never is.
 *
 * <p>It keeps no state about a resource that a deletion could invalidate. java-operator-sdk's event processor can lose
 * a resource that is deleted and recreated while its reconcile is queued.
 */
public final class WorkQueue<K> implements QueueMeters.Queue {

    private final String name;
    private final WorkerPool workerPool;
    private final QueueMeters meters;
    private final Consumer<K> handler;

    /** The queued keys, and whether each is in the low-priority backlog. */
    private final Map<K, Boolean> backlogFlagByKey = new HashMap<>();

    /** The start time of each key in progress. */
    private final Map<K, Long> startNanosByKey = new HashMap<>();

    private final Set<K> dirtyKeys = new HashSet<>();

    /** Keeps equal keys apart in the worker pool, even if their queues have the same name. */
    private record Item(WorkQueue<?> queue, Object key) {

        @Override
        public String toString() {
            return key.toString();
        }
    }

    public WorkQueue(String name, WorkerPool workerPool, QueueMeters meters, Consumer<K> handler) {
        this.name = name;
        this.workerPool = workerPool;
        this.meters = meters;
        this.handler = handler;
        meters.registerGauges(this);
    }

    /** Enqueues the key ahead of the backlog. */
    public void add(K key) {
        enqueue(key, false);
    }

    /** Enqueues the key with low priority. */
    public void addToBacklog(K key) {
        enqueue(key, true);
    }

    /** Returns whether no key is queued or in progress. */
    public synchronized boolean isIdle() {
        return backlogFlagByKey.isEmpty() && startNanosByKey.isEmpty();
    }

    @Override
    public synchronized int depth() {
        return backlogFlagByKey.size();
    }

    @Override
    public synchronized long[] startTimesNanos() {
        return startNanosByKey.values().stream().mapToLong(Long::longValue).toArray();
    }

    private synchronized void enqueue(K key, boolean backlog) {
        if (startNanosByKey.containsKey(key)) {
            dirtyKeys.add(key);
            return;
        }
        Boolean before = backlogFlagByKey.putIfAbsent(key, backlog);
        if (before == null) {
            meters.recordAdd();
            long enqueuedAtNanos = System.nanoTime();
            workerPool.add(flowOf(key), new Item(this, key), backlog, () -> process(key, enqueuedAtNanos));
        } else if (before && !backlog) {
            backlogFlagByKey.put(key, false);
            workerPool.promoteFromBacklog(flowOf(key), new Item(this, key));
        }
    }

    private FairQueue.Flow flowOf(K key) {
        return new FairQueue.Flow(name, key instanceof Key object ? Objects.toString(object.namespace(), "") : "");
    }

    private void process(K key, long enqueuedAtNanos) {
        long startTime = System.nanoTime();
        synchronized (this) {
            backlogFlagByKey.remove(key);
            startNanosByKey.put(key, startTime);
        }
        meters.recordQueueDuration(startTime - enqueuedAtNanos);
        try {
            handler.accept(key);
        } finally {
            meters.recordWorkDuration(System.nanoTime() - startTime);
            markDone(key);
        }
    }

    private synchronized void markDone(K key) {
        startNanosByKey.remove(key);
        if (dirtyKeys.remove(key)) {
            add(key);
        }
    }
}
