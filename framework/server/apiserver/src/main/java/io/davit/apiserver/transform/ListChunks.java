package io.davit.apiserver.transform;

import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ServedObjects;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The objects of a list in chunks of similar size, so that a response of any length needs little memory. */
public final class ListChunks {

    /** The size up to which a list is converted at once, and a response may be held until it is sent. */
    public static final long MAX_BUFFERED_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 256, 16 << 20);

    private static final int CHUNK_BYTES = 256 * 1024;

    private final ServedVersion servedVersion;
    private final List<CachedObject> objects;

    /** The index of each chunk's first object, followed by the number of objects. */
    private final List<Integer> starts;

    private final long bytes;
    private final long largestChunkBytes;

    /** Null if the conversions of all objects would be too large to hold. */
    private final @Nullable ServedObjects rendered;

    private ListChunks(
            ServedVersion servedVersion,
            List<CachedObject> objects,
            List<Integer> starts,
            long bytes,
            long largestChunkBytes,
            @Nullable ServedObjects rendered) {
        this.servedVersion = servedVersion;
        this.objects = objects;
        this.starts = starts;
        this.bytes = bytes;
        this.largestChunkBytes = largestChunkBytes;
        this.rendered = rendered;
    }

    /**
     * Splits the objects, and converts them now if the result is small enough to hold.
     *
     * @throws io.davit.storage.StoreException if an object is unreadable, so that this is known before the response starts
     */
    public static ListChunks of(ServedVersion servedVersion, List<CachedObject> objects) {
        objects.forEach(CachedObject::requireReadable);
        List<Integer> starts = new ArrayList<>(List.of(0));
        long total = 0;
        long unconverted = 0;
        long filled = 0;
        long largest = 0;
        for (int i = 0; i < objects.size(); i++) {
            CachedObject object = objects.get(i);
            if (filled >= CHUNK_BYTES) {
                starts.add(i);
                filled = 0;
            }
            filled += object.size();
            total += object.size();
            unconverted += servedVersion.isServedAsStored(object) ? 0 : object.size();
            largest = Math.max(largest, filled);
        }
        starts.add(objects.size());
        ServedObjects rendered = unconverted <= MAX_BUFFERED_BYTES ? servedVersion.render(objects) : null;
        return new ListChunks(servedVersion, objects, starts, total, largest, rendered);
    }

    /** Returns the number of chunks. An empty list has one. */
    public int count() {
        return starts.size() - 1;
    }

    /** Returns the size of the stored JSON of all objects. */
    public long bytes() {
        return bytes;
    }

    public long largestChunkBytes() {
        return largestChunkBytes;
    }

    /** Returns all objects in the served version, or null if each chunk is converted when it is needed. */
    public @Nullable ServedObjects rendered() {
        return rendered;
    }

    /** Returns whether {@link #render} may call a conversion webhook. */
    public boolean mayBlock() {
        return rendered == null && servedVersion.mayBlock();
    }

    public List<CachedObject> objects(int chunk) {
        return objects.subList(starts.get(chunk), starts.get(chunk + 1));
    }

    /** Returns the JSON of a chunk's objects in the served version. */
    public List<byte[]> render(int chunk) {
        return rendered == null
                ? servedVersion.render(objects(chunk))
                : rendered.subList(starts.get(chunk), starts.get(chunk + 1));
    }
}
