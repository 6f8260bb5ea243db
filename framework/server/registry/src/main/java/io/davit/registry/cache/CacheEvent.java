package io.davit.registry.cache;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One change in the log. Events form a linked list that watchers walk at their own pace; what no watcher and no log needs any
 * more is garbage.
 */
public final class CacheEvent {

    private static final int OVERHEAD = 256;

    /** Enough for JSON, protobuf and metadata. */
    private static final int FRAMES = 3;

    private final long revision;
    private final String key;
    private final @Nullable CachedObject object;
    private final @Nullable CachedObject previous;
    private final long nanos;
    private final long sequence;
    private volatile @Nullable CacheEvent next;
    private volatile @Nullable Frame frame;

    CacheEvent(
            long revision,
            String key,
            @Nullable CachedObject object,
            @Nullable CachedObject previous,
            long nanos,
            long sequence) {
        this.revision = revision;
        this.key = key;
        this.object = object;
        this.previous = previous;
        this.nanos = nanos;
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

    /** The state before; null when the object was created. Of a deletion, it carries the deletion's resourceVersion when asked as {@link #gone()}. */
    public @Nullable CachedObject previous() {
        return previous;
    }

    /** The last state with the resourceVersion of this event, as DELETED events show it. */
    public @Nullable CachedObject gone() {
        return previous == null ? null : previous.at(revision);
    }

    public @Nullable CacheEvent next() {
        return next;
    }

    /** Its place in the log of this process: grows by one with each event. */
    long sequence() {
        return sequence;
    }

    long nanos() {
        return nanos;
    }

    /** About how much memory it holds: the state that it tells of, and the frame that is made of it. */
    long weight() {
        CachedObject told = object == null ? previous : object;
        return OVERHEAD + (told == null ? 0 : 2L * told.size());
    }

    void next(CacheEvent event) {
        next = event;
    }

    /**
     * Bytes that are the same for many watchers are made once. Two threads may make the same ones at the same time.
     *
     * @param kind equal for watchers that get the same bytes; only the first {@value #FRAMES} kinds are kept
     */
    public byte[] frame(Object kind, Supplier<byte[]> make) {
        int kept = 0;
        for (Frame known = frame; known != null; known = known.other) {
            if (known.kind.equals(kind)) {
                return known.bytes;
            }
            kept++;
        }
        byte[] made = make.get();
        if (kept < FRAMES) {
            frame = new Frame(kind, made, frame);
        }
        return made;
    }

    private record Frame(
            Object kind, byte[] bytes, @Nullable Frame other) {}
}
