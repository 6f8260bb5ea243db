package io.davit.registry.cache;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the logs of several caches may take together. Whenever it is too much, the longest ones forget their oldest changes, however young
 * those are: objects of a megabyte, changed often, must not fill the memory.
 */
final class LogMemory {

    /** The logs of this process share a small part of its memory. */
    static final LogMemory OF_PROCESS =
            new LogMemory(Math.max(16L << 20, Runtime.getRuntime().maxMemory() / 8));

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final Set<ChangeLog> logs = ConcurrentHashMap.newKeySet();

    LogMemory(long limit) {
        this.limit = limit;
    }

    void join(ChangeLog log) {
        logs.add(log);
    }

    void leave(ChangeLog log) {
        if (logs.remove(log)) {
            used.addAndGet(-log.bytes());
        }
    }

    /** Called without the lock of any log. */
    void add(long bytes) {
        if (used.addAndGet(bytes) > limit) {
            makeRoom();
        }
    }

    void free(long bytes) {
        used.addAndGet(-bytes);
    }

    /** Somewhat more than needed, so that not every further change has to do it again. */
    private synchronized void makeRoom() {
        long goal = limit - limit / 8;
        for (long over = used.get() - goal; over > 0; over = used.get() - goal) {
            ChangeLog longest = logs.stream()
                    .max(Comparator.comparingLong(ChangeLog::bytes))
                    .orElse(null);
            if (longest == null || !longest.forget(over)) {
                return;
            }
        }
    }
}
