package io.davit.storage;

import org.jspecify.annotations.Nullable;

/**
 * A single write to the store.
 *
 * @param revision the revision of the write
 * @param entry the new entry; null if the key was deleted
 * @param previous the previous entry; null if the key was created, or if the previous value has been compacted
 */
public record Change(
        String key,
        long revision,
        @Nullable Entry entry,
        @Nullable Entry previous) {

    public boolean isDelete() {
        return entry == null;
    }

    public boolean isCreate() {
        return entry != null && entry.createRevision() == revision;
    }
}
