package io.davit.registry.cache;

import java.time.Duration;

/**
 * The latest changes of one cache, for watches to start from and to read at their own pace. It is kept by age, by number and by size;
 * only size lets it forget what a running watch has yet to read.
 */
final class ChangeLog {

    /** How long a change stays at least, while there is room. */
    private static final long KEEP_NANOS = Duration.ofSeconds(75).toNanos();

    private static final int MIN_EVENTS = 1_000;
    private static final int MAX_EVENTS = 50_000;

    /** Of changes that all running watches have read. Watches that resume before them read the store. */
    private static final long MAX_BYTES = 32 << 20;

    private final LogMemory memory;
    private final Runnable forgotten;
    private volatile CacheEvent oldest;
    private long bytes;
    private volatile long forgottenUpTo;
    private int events;

    /**
     * @param start an event that everybody has seen; it stays in front
     * @param forgotten called after changes were forgotten that watches may have to read
     */
    ChangeLog(CacheEvent start, LogMemory memory, Runnable forgotten) {
        this.oldest = start;
        this.memory = memory;
        this.forgotten = forgotten;
        memory.join(this);
    }

    /** The event before the first change that can be read. */
    CacheEvent oldest() {
        return oldest;
    }

    synchronized long bytes() {
        return bytes;
    }

    /** Whether a reader who stands at this event has missed some change. */
    boolean hasForgottenAfter(CacheEvent event) {
        return event.sequence() < forgottenUpTo;
    }

    /**
     * Counts an event that is linked to the others already.
     *
     * @param slowest how far the slowest watch has read
     */
    void add(CacheEvent event, long slowest) {
        long dropped = 0;
        synchronized (this) {
            events++;
            bytes += event.weight();
            while (events > 0 && isOver(event.nanos()) && oldest.sequence() < slowest) {
                dropped += drop();
            }
        }
        memory.add(event.weight() - dropped);
    }

    private boolean isOver(long now) {
        return bytes > MAX_BYTES || (events > MIN_EVENTS && (events > MAX_EVENTS || now - oldest.nanos() > KEEP_NANOS));
    }

    /** Forgets the oldest changes, of about so many bytes; false when there is nothing left to forget. */
    boolean forget(long most) {
        long dropped = 0;
        synchronized (this) {
            while (dropped < most && events > 0) {
                dropped += drop();
            }
            forgottenUpTo = oldest.sequence();
        }
        memory.free(dropped);
        forgotten.run();
        return dropped > 0;
    }

    /** Moves on by one event, which is then the one that everybody has seen. */
    private long drop() {
        CacheEvent next = oldest.next();
        if (next == null) {
            events = 0;
            return 0;
        }
        oldest = next;
        events--;
        bytes -= next.weight();
        return next.weight();
    }

    void close() {
        memory.leave(this);
    }
}
