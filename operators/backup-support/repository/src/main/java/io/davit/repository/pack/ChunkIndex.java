package io.davit.repository.pack;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.transfer.HeapBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The deduplication index, which maps hashes to chunk locations. It is an open-addressing table of primitives, so a
 * million chunks take 60 MB. Chunks beyond its capacity are not recorded, and so are stored again.
 */
public final class ChunkIndex {

    public static final int CAPACITY = HeapBudget.items(6, 64, 4_000_000);

    private static final int HASH = 3;
    private static final int PLACE = 5;

    private final List<PackId> packs = new ArrayList<>();
    private final Map<PackId, Integer> numbers = new HashMap<>();

    /** The first 192 bits of each hash, which are enough to rule out collisions. */
    private long[] hashes = new long[1024 * HASH];

    /** Per slot: the pack number (from 1), offset, length, position and size; all 0 for an empty slot. */
    private int[] places = new int[1024 * PLACE];

    private int size;

    @Nullable
    ChunkLocation find(ContentHash hash) {
        int at = slot(hash.first(), hash.second(), hash.third()) * PLACE;
        return places[at] == 0
                ? null
                : new ChunkLocation(
                        packs.get(places[at] - 1), places[at + 1], places[at + 2], places[at + 3], places[at + 4]);
    }

    public void add(ContentHash hash, ChunkLocation location) {
        if (isFull()) {
            return;
        }
        if (size * 5L >= places.length / PLACE * 4L) {
            grow();
        }
        int slot = slot(hash.first(), hash.second(), hash.third());
        if (places[slot * PLACE] != 0) {
            return;
        }
        size++;
        set(slot, hash.first(), hash.second(), hash.third());
        int at = slot * PLACE;
        places[at] = numbers.computeIfAbsent(location.pack(), pack -> {
            packs.add(pack);
            return packs.size();
        });
        places[at + 1] = location.offset();
        places[at + 2] = location.length();
        places[at + 3] = location.position();
        places[at + 4] = location.size();
    }

    public boolean isFull() {
        return size >= CAPACITY;
    }

    private void set(int slot, long first, long second, long third) {
        hashes[slot * HASH] = first;
        hashes[slot * HASH + 1] = second;
        hashes[slot * HASH + 2] = third;
    }

    /** Returns the slot that holds the hash, or in which it would be inserted. */
    private int slot(long first, long second, long third) {
        int slots = places.length / PLACE;
        int slot = (int) Math.unsignedMultiplyHigh(first, slots);
        while (places[slot * PLACE] != 0
                && (hashes[slot * HASH] != first
                        || hashes[slot * HASH + 1] != second
                        || hashes[slot * HASH + 2] != third)) {
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
        return slot;
    }

    private void grow() {
        long[] oldHashes = hashes;
        int[] oldPlaces = places;
        int slots = places.length / PLACE;
        int more = Math.toIntExact(slots + (long) slots / 2);
        hashes = new long[Math.multiplyExact(more, HASH)];
        places = new int[Math.multiplyExact(more, PLACE)];
        for (int old = 0; old < slots; old++) {
            if (oldPlaces[old * PLACE] != 0) {
                int from = old * HASH;
                int slot = slot(oldHashes[from], oldHashes[from + 1], oldHashes[from + 2]);
                set(slot, oldHashes[from], oldHashes[from + 1], oldHashes[from + 2]);
                System.arraycopy(oldPlaces, old * PLACE, places, slot * PLACE, PLACE);
            }
        }
    }
}
