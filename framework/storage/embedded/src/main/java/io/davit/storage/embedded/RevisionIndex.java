package io.davit.storage.embedded;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * An in-memory index of the latest revision of every live key, so that most compare-and-set checks need no read.
 *
 * <p>Keys are stored as 64-bit hashes, at about 30 bytes per key. If two keys collide, the index reports {@link
 * #UNKNOWN_REVISION} and the caller must read the database; it never returns a wrong revision. Not thread-safe.
 */
final class RevisionIndex {

    /** The key may or may not exist, so the caller must read the database. */
    static final long UNKNOWN_REVISION = -1;

    private static final VarHandle LONG_VAR_HANDLE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HASH_SEED = new SecureRandom().nextLong();

    /* Open addressing with linear probing: a revision of 0 is a free slot, whose hash is ignored. */
    private long[] hashes = new long[1 << 10];
    private long[] revisions = new long[1 << 10];
    private int usedSlotCount;

    /** Returns the hash of a key, given the row of one of its versions. */
    static long hash(byte[] versionRow) {
        int end = versionRow.length - Long.BYTES;
        long hash = HASH_SEED ^ end;
        int at = 0;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            hash = mix(hash ^ (long) LONG_VAR_HANDLE.get(versionRow, at));
        }
        long rest = 0;
        for (; at < end; at++) {
            rest = rest << Byte.SIZE | versionRow[at] & 0xff;
        }
        return mix(hash ^ rest);
    }

    /** Returns the latest revision, 0 if no key has this hash, or {@link #UNKNOWN_REVISION}. */
    long findRevision(long hash) {
        return revisions[findSlot(hash)];
    }

    /**
     * @param revision {@link #UNKNOWN_REVISION} if two keys have this hash, which is permanent
     */
    void put(long hash, long revision) {
        int slot = findSlot(hash);
        if (revisions[slot] == UNKNOWN_REVISION) {
            return;
        }
        if (revisions[slot] == 0 && ++usedSlotCount > revisions.length / 3 * 2) {
            grow();
            slot = findSlot(hash);
        }
        hashes[slot] = hash;
        revisions[slot] = revision;
    }

    void remove(long hash) {
        int hole = findSlot(hash);
        if (revisions[hole] <= 0) {
            return;
        }
        usedSlotCount--;
        int mask = revisions.length - 1;
        // Shift later entries back into the freed slot, so that linear probing does not stop early.
        for (int next = (hole + 1) & mask; revisions[next] != 0; next = (next + 1) & mask) {
            int idealSlot = (int) hashes[next] & mask;
            if (((next - idealSlot) & mask) >= ((next - hole) & mask)) {
                hashes[hole] = hashes[next];
                revisions[hole] = revisions[next];
                hole = next;
            }
        }
        revisions[hole] = 0;
    }

    private int findSlot(long hash) {
        int mask = revisions.length - 1;
        int slot = (int) hash & mask;
        while (revisions[slot] != 0 && hashes[slot] != hash) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldHashes = hashes;
        long[] oldRevisions = revisions;
        hashes = new long[oldHashes.length * 2];
        revisions = new long[oldRevisions.length * 2];
        for (int i = 0; i < oldRevisions.length; i++) {
            if (oldRevisions[i] != 0) {
                int slot = findSlot(oldHashes[i]);
                hashes[slot] = oldHashes[i];
                revisions[slot] = oldRevisions[i];
            }
        }
    }

    /* The finalizer of SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators). */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    @Override
    public String toString() {
        return usedSlotCount + " keys, "
                + Arrays.stream(revisions)
                        .filter(revision -> revision == UNKNOWN_REVISION)
                        .count() + " of them with a shared hash";
    }
}
