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

    public static final int CAPACITY = HeapBudget.maxItemsInHeapFraction(6, 64, 4_000_000);

    private static final int HASH_WORDS = 3;
    private static final int LOCATION_WORDS = 5;

    private final List<PackId> packs = new ArrayList<>();
    private final Map<PackId, Integer> packNumbers = new HashMap<>();

    /** The first 192 bits of each hash, which are enough to rule out collisions. */
    private long[] hashes = new long[1024 * HASH_WORDS];

    /** Per slot: the pack number (from 1), offset, length, position and size; all 0 for an empty slot. */
    private int[] locations = new int[1024 * LOCATION_WORDS];

    private int size;

    public @Nullable ChunkLocation find(ContentHash hash) {
        int at = findSlot(hash.word0(), hash.word1(), hash.word2()) * LOCATION_WORDS;
        return locations[at] == 0
                ? null
                : new ChunkLocation(
                        packs.get(locations[at] - 1),
                        locations[at + 1],
                        locations[at + 2],
                        locations[at + 3],
                        locations[at + 4]);
    }

    public void add(ContentHash hash, ChunkLocation location) {
        if (isFull()) {
            return;
        }
        if (size * 5L >= locations.length / LOCATION_WORDS * 4L) {
            grow();
        }
        int slot = findSlot(hash.word0(), hash.word1(), hash.word2());
        if (locations[slot * LOCATION_WORDS] != 0) {
            return;
        }
        size++;
        setHash(slot, hash.word0(), hash.word1(), hash.word2());
        int at = slot * LOCATION_WORDS;
        locations[at] = packNumbers.computeIfAbsent(location.pack(), pack -> {
            packs.add(pack);
            return packs.size();
        });
        locations[at + 1] = location.offset();
        locations[at + 2] = location.length();
        locations[at + 3] = location.position();
        locations[at + 4] = location.size();
    }

    public boolean isFull() {
        return size >= CAPACITY;
    }

    private void setHash(int slot, long first, long second, long third) {
        hashes[slot * HASH_WORDS] = first;
        hashes[slot * HASH_WORDS + 1] = second;
        hashes[slot * HASH_WORDS + 2] = third;
    }

    /** Returns the slot that holds the hash, or in which it would be inserted. */
    private int findSlot(long first, long second, long third) {
        int slots = locations.length / LOCATION_WORDS;
        int slot = (int) Math.unsignedMultiplyHigh(first, slots);
        while (locations[slot * LOCATION_WORDS] != 0
                && (hashes[slot * HASH_WORDS] != first
                        || hashes[slot * HASH_WORDS + 1] != second
                        || hashes[slot * HASH_WORDS + 2] != third)) {
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
        return slot;
    }

    private void grow() {
        long[] oldHashes = hashes;
        int[] oldLocations = locations;
        int slots = locations.length / LOCATION_WORDS;
        int newSlotCount = Math.toIntExact(slots + (long) slots / 2);
        hashes = new long[Math.multiplyExact(newSlotCount, HASH_WORDS)];
        locations = new int[Math.multiplyExact(newSlotCount, LOCATION_WORDS)];
        for (int old = 0; old < slots; old++) {
            if (oldLocations[old * LOCATION_WORDS] != 0) {
                int from = old * HASH_WORDS;
                int slot = findSlot(oldHashes[from], oldHashes[from + 1], oldHashes[from + 2]);
                setHash(slot, oldHashes[from], oldHashes[from + 1], oldHashes[from + 2]);
                System.arraycopy(oldLocations, old * LOCATION_WORDS, locations, slot * LOCATION_WORDS, LOCATION_WORDS);
            }
        }
    }
}
