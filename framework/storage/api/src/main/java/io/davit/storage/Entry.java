package io.davit.storage;

import org.jspecify.annotations.Nullable;

/**
 * A key with its value, the revision that created it and the revision that last wrote it. The value must not be changed.
 *
 * @param unreadable why the value cannot be read, as when it was encrypted with a key that is gone; null for all others
 */
public record Entry(
        String key,
        byte[] value,
        long createRevision,
        long modRevision,
        @Nullable StoreException unreadable) {

    public Entry(String key, byte[] value, long createRevision, long modRevision) {
        this(key, value, createRevision, modRevision, null);
    }

    /** @throws StoreException when it is {@link #unreadable} */
    @Override
    public byte[] value() {
        if (unreadable != null) {
            throw unreadable;
        }
        return value;
    }
}
