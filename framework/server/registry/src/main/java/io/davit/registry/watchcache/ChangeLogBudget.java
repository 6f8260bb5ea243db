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

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final Set<ChangeLog> logs = ConcurrentHashMap.newKeySet();

    ChangeLogBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void register(ChangeLog log) {
        logs.add(log);
    }

    void unregister(ChangeLog log) {
        if (logs.remove(log)) {
            usedBytes.addAndGet(-log.sizeBytes());
        }
    }

    /** Must be called without holding any log's lock. */
    void reserve(long bytes) {
        if (usedBytes.addAndGet(bytes) > limitBytes) {
            evictFromLargestLogs();
        }
    }

    void release(long bytes) {
        usedBytes.addAndGet(-bytes);
    }

    /** Evicts more than necessary, so that the next changes do not each trigger an eviction. */
    private synchronized void evictFromLargestLogs() {
        long goal = limitBytes - limitBytes / 8;
        for (long excess = usedBytes.get() - goal; excess > 0; excess = usedBytes.get() - goal) {
            ChangeLog largest = logs.stream()
                    .max(Comparator.comparingLong(ChangeLog::sizeBytes))
                    .orElse(null);
            if (largest == null || !largest.tryEvictBytes(excess)) {
                return;
            }
        }
    }
}
