package io.davit.registry.watchcache;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory limit that the change logs of several caches share. When it is exceeded, the largest logs evict their
 * oldest changes regardless of age, so that frequent updates of large objects cannot fill the heap.
 */
final class ChangeLogBudget {

    /** The process-wide limit, a small fraction of the heap. */
    static final ChangeLogBudget GLOBAL =
            new ChangeLogBudget(Math.max(16L << 20, Runtime.getRuntime().maxMemory() / 8));

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final Set<ChangeLog> logs = ConcurrentHashMap.newKeySet();

    ChangeLogBudget(long limit) {
        this.limit = limit;
    }

    void register(ChangeLog log) {
        logs.add(log);
    }

    void unregister(ChangeLog log) {
        if (logs.remove(log)) {
            used.addAndGet(-log.bytes());
        }
    }

    /** Must be called without holding any log's lock. */
    void add(long bytes) {
        if (used.addAndGet(bytes) > limit) {
            evict();
        }
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    /** Evicts more than necessary, so that the next changes do not each trigger an eviction. */
    private synchronized void evict() {
        long goal = limit - limit / 8;
        for (long excess = used.get() - goal; excess > 0; excess = used.get() - goal) {
            ChangeLog largest = logs.stream()
                    .max(Comparator.comparingLong(ChangeLog::bytes))
                    .orElse(null);
            if (largest == null || !largest.evict(excess)) {
                return;
            }
        }
    }
}
