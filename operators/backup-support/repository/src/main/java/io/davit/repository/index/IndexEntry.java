package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.pack.PendingChunk;

/**
 * An entry with the location of its content.
 *
 * @param depth 0 if the content is a single chunk; otherwise the number of levels of chunk lists
 */
public record IndexEntry(String path, long size, ContentHash hash, int depth, PendingChunk content) {

    void write(DeltaListWriter list) {
        list.writePath(path)
                .writeHash(hash)
                .writeNumber(depth)
                .writeNumber(size)
                .writeLocation(content.location());
    }

    static IndexEntry read(DeltaListReader list) {
        String path = list.readPath();
        ContentHash hash = list.readHash();
        int depth = (int) list.readNumber();
        return new IndexEntry(path, list.readNumber(), hash, depth, new PendingChunk(list.readLocation()));
    }

    public Entry toEntry() {
        return new Entry(path, size, hash.toString());
    }
}
