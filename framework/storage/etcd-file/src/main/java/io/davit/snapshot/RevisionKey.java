package io.davit.snapshot;

import java.nio.ByteBuffer;

/**
 * Where the database of etcd keeps a write: its keys are revisions, and what users call a key is part of the value.
 *
 * @param place of the write in its transaction, from 0
 * @param deletion whether the write deleted a key
 *
 * @see <a href="https://github.com/etcd-io/etcd/blob/main/server/storage/mvcc/revision.go">etcd's revisions</a>
 */
public record RevisionKey(long revision, long place, boolean deletion) {

    /** The revision, an underscore, and the place. */
    private static final int SIZE = 17;

    /** Follows where the write is a deletion. */
    private static final byte DELETION = 't';

    /** @throws IllegalArgumentException if it is no such key */
    public static RevisionKey read(byte[] key) {
        boolean deletion = key.length == SIZE + 1 && key[SIZE] == DELETION;
        if ((key.length != SIZE && !deletion) || key[Long.BYTES] != '_') {
            throw new IllegalArgumentException("a key in etcd's database is no revision");
        }
        ByteBuffer numbers = ByteBuffer.wrap(key);
        return new RevisionKey(numbers.getLong(), numbers.getLong(Long.BYTES + 1), deletion);
    }

    public byte[] bytes() {
        ByteBuffer key = ByteBuffer.allocate(deletion ? SIZE + 1 : SIZE)
                .putLong(revision)
                .put((byte) '_')
                .putLong(place);
        return deletion ? key.put(DELETION).array() : key.array();
    }
}
