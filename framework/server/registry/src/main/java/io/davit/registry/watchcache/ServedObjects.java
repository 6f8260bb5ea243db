package io.davit.registry.watchcache;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The serialized objects of a list. Objects that are served as stored are decompressed on access, so they are never all
 * in memory at once.
 */
public final class ServedObjects extends AbstractList<byte[]> implements RandomAccess {

    private final List<CachedObject> objects;
    private final byte[] @Nullable [] renderedJson;

    /**
     * Serves all objects as stored, unless {@link #replace} is called.
     *
     * @throws io.davit.storage.StoreException if an object is unreadable. This is checked eagerly, before the response
     *     starts
     */
    public ServedObjects(List<CachedObject> objects) {
        objects.forEach(CachedObject::requireReadable);
        this.objects = objects;
        this.renderedJson = new byte[objects.size()][];
    }

    /** Replaces the bytes that are served for an object. */
    public void replace(int index, byte[] json) {
        renderedJson[index] = json;
    }

    /** Returns the length of {@link #get}'s result without decompressing it. */
    public int length(int index) {
        byte[] json = renderedJson[index];
        return json == null ? objects.get(index).size() : json.length;
    }

    /** Returns the offset of {@code "metadata":} in {@link #get}'s result without decompressing it. */
    public int metadataOffset(int index) {
        byte[] json = renderedJson[index];
        return json == null ? objects.get(index).metadataOffset() : StoredJson.metadataOffset(json);
    }

    @Override
    public byte[] get(int index) {
        byte[] json = renderedJson[index];
        return json == null ? objects.get(index).json() : json;
    }

    @Override
    public int size() {
        return objects.size();
    }
}
