package io.davit.operator.runtime.workqueue;

import io.davit.operator.runtime.metrics.QueueMeters;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A work queue with client-go's semantics: keys are deduplicated, different keys are processed concurrently, and one
 * key never is.
 */
public final class WorkQueue<K> implements QueueMeters.Queue {

    private final String name;
    private final WorkerPool workerPool;
    private final QueueMeters meters;
    private final Consumer<K> work;

    /** The queued keys, and whether each is in the low-priority backlog. */
    private final Map<K, Boolean> waiting = new HashMap<>();

    /** The start time of each key in progress. */
    private final Map<K, Long> running = new HashMap<>();

    private final Set<K> again = new HashSet<>();

    /** Keeps equal keys apart in the worker pool, even if their queues have the same name. */
    private record Item(WorkQueue<?> queue, Object key) {

        @Override
        public String toString() {
            return key.toString();
        }
    }

    public WorkQueue(String name, WorkerPool workerPool, QueueMeters meters, Consumer<K> work) {
        this.name = name;
        this.workerPool = workerPool;
        this.meters = meters;
        this.work = work;
        meters.show(this);
    }

    /** Enqueues the key ahead of the backlog. */
    public void wake(K key) {
        add(key, false);
    }

    /** Enqueues the key with low priority. */
    public void addToBacklog(K key) {
        add(key, true);
    }

    /** Returns whether no key is queued or in progress. */
    public synchronized boolean isQuiet() {
        return waiting.isEmpty() && running.isEmpty();
    }

    @Override
    public synchronized int waiting() {
        return waiting.size();
    }

    @Override
    public synchronized long[] running() {
        return running.values().stream().mapToLong(Long::longValue).toArray();
    }

    private synchronized void add(K key, boolean backlog) {
        if (running.containsKey(key)) {
            again.add(key);
            return;
        }
        Boolean before = waiting.putIfAbsent(key, backlog);
        if (before == null) {
            meters.added();
            long added = System.nanoTime();
            workerPool.add(name, new Item(this, key), backlog, () -> run(key, added));
        } else if (before && !backlog) {
            waiting.put(key, false);
            workerPool.hurry(name, new Item(this, key));
        }
    }

    private void run(K key, long added) {
        long began = System.nanoTime();
        synchronized (this) {
            waiting.remove(key);
            running.put(key, began);
        }
        meters.waited(began - added);
        try {
            work.accept(key);
        } finally {
            meters.worked(System.nanoTime() - began);
            finish(key);
        }
    }

    private synchronized void finish(K key) {
        running.remove(key);
        if (again.remove(key)) {
            wake(key);
        }
    }
}
