package io.davit.etcdfile;

import java.nio.ByteBuffer;

/**
 * A key of etcd's {@code key} bucket. etcd indexes writes by revision, and stores the user's key in the value.
 *
 * @param subRevision the sub-revision: the zero-based position of the write in its transaction
 * @param deletion whether the write is a tombstone
 * @see <a href="https://github.com/etcd-io/etcd/blob/main/server/storage/mvcc/revision.go">etcd's revisions</a>
 */
public record RevisionKey(long revision, long subRevision, boolean deletion) {

    /** The size of the main revision, an underscore, and the sub-revision. */
    private static final int KEY_SIZE_BYTES = 17;

    /** The suffix of a tombstone. */
    private static final byte TOMBSTONE_MARKER = 't';

    /**
     * @throws IllegalArgumentException if the bytes are not a revision key
     */
    public static RevisionKey read(byte[] key) {
        boolean deletion = key.length == KEY_SIZE_BYTES + 1 && key[KEY_SIZE_BYTES] == TOMBSTONE_MARKER;
        if ((key.length != KEY_SIZE_BYTES && !deletion) || key[Long.BYTES] != '_') {
            throw new IllegalArgumentException("a key in the etcd database is not a valid revision");
        }
        ByteBuffer numbers = ByteBuffer.wrap(key);
        return new RevisionKey(numbers.getLong(), numbers.getLong(Long.BYTES + 1), deletion);
    }

    public byte[] toBytes() {
        ByteBuffer key = ByteBuffer.allocate(deletion ? KEY_SIZE_BYTES + 1 : KEY_SIZE_BYTES)
                .putLong(revision)
                .put((byte) '_')
                .putLong(subRevision);
        return deletion ? key.put(TOMBSTONE_MARKER).array() : key.array();
    }
}
