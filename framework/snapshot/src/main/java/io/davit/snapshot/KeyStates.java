package io.davit.snapshot;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The last version of each key, in 24 bytes a key and some room: millions fit where the keys themselves would not. Keys are told apart by 64 bits that are
 * computed anew in each process, so that nobody can choose two with the same.
 */
final class KeyStates {

    private static final long UNKNOWN = -1;

    private final long seed = ThreadLocalRandom.current().nextLong();
    private long[] hashes = new long[1024];
    private long[] created = new long[1024];
    private long[] versions = unknown(1024);
    private int size;

    /** The place of a key, until the next one is looked for. */
    int find(byte[] key) {
        if (size > hashes.length / 4 * 3) {
            grow();
        }
        return find(hash(key));
    }

    boolean isKnown(int place) {
        return versions[place] != UNKNOWN;
    }

    long created(int place) {
        return created[place];
    }

    /** 0 when the key was deleted. */
    long version(int place) {
        return versions[place];
    }

    void set(int place, long created, long version) {
        if (!isKnown(place)) {
            size++;
        }
        this.created[place] = created;
        versions[place] = version;
    }

    private int find(long hash) {
        int place = (int) hash & (hashes.length - 1);
        while (versions[place] != UNKNOWN && hashes[place] != hash) {
            place = (place + 1) & (hashes.length - 1);
        }
        hashes[place] = hash;
        return place;
    }

    private void grow() {
        long[] oldHashes = hashes;
        long[] oldCreated = created;
        long[] oldVersions = versions;
        hashes = new long[oldHashes.length * 2];
        created = new long[hashes.length];
        versions = unknown(hashes.length);
        for (int i = 0; i < oldHashes.length; i++) {
            if (oldVersions[i] != UNKNOWN) {
                int place = find(oldHashes[i]);
                created[place] = oldCreated[i];
                versions[place] = oldVersions[i];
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

    private static long[] unknown(int length) {
        long[] versions = new long[length];
        Arrays.fill(versions, UNKNOWN);
        return versions;
    }
}
