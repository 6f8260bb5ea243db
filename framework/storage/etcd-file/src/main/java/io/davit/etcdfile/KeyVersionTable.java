package io.davit.etcdfile;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;

/**
 * A hash table of each key's last version, at 24 bytes per key plus slack, so that millions of keys fit in memory. Keys
 * are identified by a 64-bit hash that is seeded per process, which prevents crafted collisions.
 *
 * <p>Memory is bounded: when the table is full, it drops half of the keys by hash and defers them to a {@linkplain
 * #nextPass later pass} over the same writes.
 */
final class KeyVersionTable {

    /** The slot number returned for keys that belong to another pass. */
    static final int DEFERRED_TO_LATER_PASS = -1;

    private static final long EMPTY_SLOT_VERSION = -1;
    private static final int SLOT_BYTES = 3 * Long.BYTES;
    private static final int INITIAL_SLOT_COUNT = 1024;

    /** The keys whose hashes have these bits under the mask. */
    private record HashPartition(long mask, long bits) {
        boolean contains(long hash) {
            return (hash & mask) == bits;
        }
    }

    private final long seed = ThreadLocalRandom.current().nextLong();
    private final long maxSlots;
    private final Deque<HashPartition> remainingPartitions = new ArrayDeque<>();
    private HashPartition partition = new HashPartition(0, 0);
    private long[] hashes = new long[INITIAL_SLOT_COUNT];
    private long[] createRevisions = new long[INITIAL_SLOT_COUNT];
    private long[] versions = newVersionArray(INITIAL_SLOT_COUNT);
    private int size;

    /** Uses at most a fifth of the heap, and twice that while rehashing. */
    KeyVersionTable() {
        this(Math.min(Runtime.getRuntime().maxMemory() / 5 / SLOT_BYTES, 1 << 30));
    }

    KeyVersionTable(long maxSlots) {
        this.maxSlots = maxSlots;
    }

    /** Returns the slot of a key, which is valid until the next lookup, or {@link #DEFERRED_TO_LATER_PASS}. */
    int findSlot(byte[] key) {
        if (size > hashes.length / 4 * 3) {
            if (hashes.length * 2L <= maxSlots) {
                rehash(hashes.length * 2);
            } else {
                splitPartition();
            }
        }
        long hash = hash(key);
        return partition.contains(hash) ? findSlot(hash) : DEFERRED_TO_LATER_PASS;
    }

    /** Clears the table and selects the next partition; returns false if all partitions are done. */
    boolean nextPass() {
        if (remainingPartitions.isEmpty()) {
            return false;
        }
        partition = remainingPartitions.pop();
        Arrays.fill(versions, EMPTY_SLOT_VERSION);
        size = 0;
        return true;
    }

    boolean isOccupied(int slot) {
        return versions[slot] != EMPTY_SLOT_VERSION;
    }

    long createRevision(int slot) {
        return createRevisions[slot];
    }

    /** Returns the key's version, or 0 if the key was deleted. */
    long version(int slot) {
        return versions[slot];
    }

    void set(int slot, long created, long version) {
        if (!isOccupied(slot)) {
            size++;
        }
        this.createRevisions[slot] = created;
        versions[slot] = version;
    }

    /** Calls the action with the {@link #createRevisions} entry of each tracked key that is not deleted. */
    void forEachLiveCreateRevision(LongConsumer action) {
        for (int slot = 0; slot < versions.length; slot++) {
            if (versions[slot] > 0) {
                action.accept(createRevisions[slot]);
            }
        }
    }

    private int findSlot(long hash) {
        int slot = (int) hash & (hashes.length - 1);
        while (versions[slot] != EMPTY_SLOT_VERSION && hashes[slot] != hash) {
            slot = (slot + 1) & (hashes.length - 1);
        }
        hashes[slot] = hash;
        return slot;
    }

    /** Splits the partition by the hash's high bits, because the low bits select the slot. */
    private void splitPartition() {
        long bit = Long.highestOneBit(~partition.mask());
        remainingPartitions.push(new HashPartition(partition.mask() | bit, partition.bits() | bit));
        partition = new HashPartition(partition.mask() | bit, partition.bits());
        rehash(hashes.length);
    }

    private void rehash(int slots) {
        long[] oldHashes = hashes;
        long[] oldCreated = createRevisions;
        long[] oldVersions = versions;
        hashes = new long[slots];
        createRevisions = new long[slots];
        versions = newVersionArray(slots);
        size = 0;
        for (int i = 0; i < oldHashes.length; i++) {
            if (oldVersions[i] != EMPTY_SLOT_VERSION && partition.contains(oldHashes[i])) {
                set(findSlot(oldHashes[i]), oldCreated[i], oldVersions[i]);
            }
        }
    }

    private long hash(byte[] key) {
        long hash = seed;
        for (byte b : key) {
            hash = (hash ^ b) * 0x9e3779b97f4a7c15L;
            hash ^= hash >>> 32;
        }
        return hash;
    }

    private static long[] newVersionArray(int length) {
        long[] versions = new long[length];
        Arrays.fill(versions, EMPTY_SLOT_VERSION);
        return versions;
    }
}
