package io.davit.repository.index;

import io.davit.repository.chunk.Hash;
import io.davit.repository.pack.Placed;

/**
 * An entry with the location of its content.
 *
 * @param depth 0 if the content is a single chunk; otherwise the number of levels of chunk lists
 */
public record Item(String path, long size, Hash hash, int depth, Placed content) {

    void write(ListWriter list) {
        list.path(path).hash(hash).number(depth).number(size).location(content.location());
    }

    static Item read(ListReader list) {
        String path = list.path();
        Hash hash = list.hash();
        int depth = (int) list.number();
        return new Item(path, list.number(), hash, depth, new Placed(list.location()));
    }

    public Entry entry() {
        return new Entry(path, size, hash.toString());
    }
}
