package io.davit.registry.watchcache;

import java.time.Duration;

/**
 * The recent changes of one cache, from which watches start and read at their own pace. It is bounded by age, count and
 * size. Only the size bound evicts events that an open watch has not read.
 */
final class ChangeLog {

    /** The minimum retention of a change, memory permitting. */
    private static final long RETENTION_NANOS = Duration.ofSeconds(75).toNanos();

    private static final int MIN_EVENTS = 1_000;
    private static final int MAX_EVENTS = 50_000;

    /**
     * The size limit for changes that all open watches have read. Watches that resume from an earlier revision read
     * from the store.
     */
    private static final long MAX_BYTES = 32 << 20;

    private final ChangeLogBudget budget;
    private final Runnable onEviction;
    private volatile CacheEvent oldestEvent;
    private long sizeBytes;
    private volatile long evictedUpToSequence;
    private int eventCount;

    /**
     * @param start the initial head, an event that all watchers have seen
     * @param onEviction called after evicting changes that watches may not have read
     */
    ChangeLog(CacheEvent start, ChangeLogBudget budget, Runnable onEviction) {
        this.oldestEvent = start;
        this.budget = budget;
        this.onEviction = onEviction;
        budget.register(this);
    }

    /** Returns the event before the oldest readable change. */
    CacheEvent oldestEvent() {
        return oldestEvent;
    }

    synchronized long sizeBytes() {
        return sizeBytes;
    }

    /** Returns whether a change after this event was evicted. */
    boolean hasEvictedAfter(CacheEvent event) {
        return event.sequence() < evictedUpToSequence;
    }

    /**
     * Accounts for an event that is already linked into the list.
     *
     * @param slowestSequence the position of the slowest watch
     */
    void append(CacheEvent event, long slowestSequence) {
        long dropped = 0;
        synchronized (this) {
            eventCount++;
            sizeBytes += event.estimatedSizeBytes();
            while (eventCount > 0 && shouldEvict(event.createdAtNanos()) && oldestEvent.sequence() < slowestSequence) {
                dropped += evictOldest();
            }
        }
        budget.reserve(event.estimatedSizeBytes() - dropped);
    }

    private boolean shouldEvict(long now) {
        return sizeBytes > MAX_BYTES
                || (eventCount > MIN_EVENTS
                        && (eventCount > MAX_EVENTS || now - oldestEvent.createdAtNanos() > RETENTION_NANOS));
    }

    /** Evicts about the given number of bytes of the oldest changes. Returns false if there was nothing to evict. */
    boolean tryEvictBytes(long targetBytes) {
        long dropped = 0;
        synchronized (this) {
            while (dropped < targetBytes && eventCount > 0) {
                dropped += evictOldest();
            }
            evictedUpToSequence = oldestEvent.sequence();
        }
        budget.release(dropped);
        onEviction.run();
        return dropped > 0;
    }

    /** Evicts the oldest change, which becomes the new head. */
    private long evictOldest() {
        CacheEvent next = oldestEvent.next();
        if (next == null) {
            eventCount = 0;
            return 0;
        }
        oldestEvent = next;
        eventCount--;
        sizeBytes -= next.estimatedSizeBytes();
        return next.estimatedSizeBytes();
    }

    void close() {
        budget.unregister(this);
    }
}
