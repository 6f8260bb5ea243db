package io.davit.registry.watchcache;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An event in the change log. Events form a linked list that watchers traverse at their own pace. An event is
 * garbage-collected once neither the log nor a watcher references it.
 */
public final class CacheEvent {

    private static final int OVERHEAD_BYTES = 256;

    /** Enough for JSON, protobuf and metadata. */
    private static final int MAX_CACHED_FRAMES = 3;

    private final long revision;
    private final String key;
    private final @Nullable CachedObject object;
    private final @Nullable CachedObject previous;
    private final long createdAtNanos;
    private final long sequence;
    private volatile @Nullable CacheEvent next;
    private volatile @Nullable Frame cachedFrames;

    CacheEvent(
            long revision,
            String key,
            @Nullable CachedObject object,
            @Nullable CachedObject previous,
            long createdAtNanos,
            long sequence) {
        this.revision = revision;
        this.key = key;
        this.object = object;
        this.previous = previous;
        this.createdAtNanos = createdAtNanos;
        this.sequence = sequence;
    }

    public long revision() {
        return revision;
    }

    public String key() {
        return key;
    }

    /** The new state; null when the object was deleted. */
    public @Nullable CachedObject object() {
        return object;
    }

    /**
     * Returns the previous state, or null if the object was created. {@link #deletedObject()} returns it with the
     * resourceVersion of a deletion.
     */
    public @Nullable CachedObject previous() {
        return previous;
    }

    /** Returns the last state with this event's resourceVersion, as sent in DELETED events. */
    public @Nullable CachedObject deletedObject() {
        return previous == null ? null : previous.withRevision(revision);
    }

    public @Nullable CacheEvent next() {
        return next;
    }

    /** Returns the event's sequence number in this process's log. */
    long sequence() {
        return sequence;
    }

    long createdAtNanos() {
        return createdAtNanos;
    }

    /** Returns the approximate memory that the event's state and frame retain. */
    long estimatedSizeBytes() {
        CachedObject cached = object == null ? previous : object;
        return OVERHEAD_BYTES + (cached == null ? 0 : 2L * cached.size());
    }

    void setNext(CacheEvent event) {
        next = event;
    }

    /**
     * Returns an encoded frame, cached for all watchers. Concurrent callers may encode it more than once.
     *
     * @param cacheKey the cache key, equal for watchers that get the same bytes; only the first {@value #MAX_CACHED_FRAMES} keys are
     *     cached
     */
    public byte[] getOrEncodeFrame(Object cacheKey, Supplier<byte[]> encoder) {
        int retained = 0;
        for (Frame cached = cachedFrames; cached != null; cached = cached.nextFrame) {
            if (cached.cacheKey.equals(cacheKey)) {
                return cached.bytes;
            }
            retained++;
        }
        byte[] created = encoder.get();
        if (retained < MAX_CACHED_FRAMES) {
            cachedFrames = new Frame(cacheKey, created, cachedFrames);
        }
        return created;
    }

    private record Frame(
            Object cacheKey, byte[] bytes, @Nullable Frame nextFrame) {}
}
