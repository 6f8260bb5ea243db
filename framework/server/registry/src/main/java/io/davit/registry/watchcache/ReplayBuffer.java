package io.davit.registry.watchcache;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Changes from the store's history that a watch reads before the change log. They count against a memory budget until
 * they are read.
 */
final class ReplayBuffer implements AutoCloseable {

    private final MemoryBudget budget;
    private final Deque<CacheEvent> events = new ArrayDeque<>();

    ReplayBuffer(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Returns false if the budget is exhausted. */
    synchronized boolean add(CacheEvent event) {
        if (!budget.tryReserve(event.estimatedSizeBytes())) {
            return false;
        }
        events.add(event);
        return true;
    }

    synchronized @Nullable CacheEvent next() {
        CacheEvent event = events.poll();
        if (event != null) {
            budget.release(event.estimatedSizeBytes());
        }
        return event;
    }

    synchronized boolean isEmpty() {
        return events.isEmpty();
    }

    @Override
    public synchronized void close() {
        events.forEach(event -> budget.release(event.estimatedSizeBytes()));
        events.clear();
    }
}
