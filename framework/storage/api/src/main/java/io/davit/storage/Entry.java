package io.davit.storage;

import org.jspecify.annotations.Nullable;

/**
 * A key with its value, its create revision and its last modification revision. Callers must not modify the value.
 *
 * @param unreadable the reason why the value cannot be read, such as a missing encryption key; null if it is readable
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

    /**
     * @throws StoreException if the value is {@link #unreadable}
     */
    @Override
    public byte[] value() {
        if (unreadable != null) {
            throw unreadable;
        }
        return value;
    }
}
