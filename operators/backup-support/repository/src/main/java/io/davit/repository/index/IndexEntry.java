package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.pack.PendingChunk;

/**
 * An entry with the location of its content.
 *
 * @param depth 0 if the content is a single chunk; otherwise the number of levels of chunk lists
 */
public record IndexEntry(String path, long size, ContentHash hash, int depth, PendingChunk content) {

    void write(ListWriter list) {
        list.path(path).hash(hash).number(depth).number(size).location(content.location());
    }

    static IndexEntry read(ListReader list) {
        String path = list.path();
        ContentHash hash = list.hash();
        int depth = (int) list.number();
        return new IndexEntry(path, list.number(), hash, depth, new PendingChunk(list.location()));
    }

    public Entry entry() {
        return new Entry(path, size, hash.toString());
    }
}
