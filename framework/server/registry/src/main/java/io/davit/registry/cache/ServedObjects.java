package io.davit.registry.cache;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** The bytes of the objects of a list. Those that are served as stored are decompressed when asked for, so that they are never all in memory. */
public final class ServedObjects extends AbstractList<byte[]> implements RandomAccess {

    private final List<CachedObject> objects;
    private final byte[] @Nullable [] rendered;

    /**
     * All as stored, until {@link #replace} says otherwise.
     *
     * @throws io.davit.storage.StoreException when one cannot be read. This is checked now, before any part of the answer is sent
     */
    public ServedObjects(List<CachedObject> objects) {
        objects.forEach(CachedObject::requireReadable);
        this.objects = objects;
        this.rendered = new byte[objects.size()][];
    }

    /** Serves other bytes than the stored ones for an object. */
    public void replace(int index, byte[] json) {
        rendered[index] = json;
    }

    /** The length of {@link #get}'s answer, without making it. */
    public int length(int index) {
        byte[] json = rendered[index];
        return json == null ? objects.get(index).size() : json.length;
    }

    /** Where {@code "metadata":} starts in {@link #get}'s answer, without making it. */
    public int metadataOffset(int index) {
        byte[] json = rendered[index];
        return json == null ? objects.get(index).metadataOffset() : StoredJson.metadataOffset(json);
    }

    @Override
    public byte[] get(int index) {
        byte[] json = rendered[index];
        return json == null ? objects.get(index).json() : json;
    }

    @Override
    public int size() {
        return objects.size();
    }
}
