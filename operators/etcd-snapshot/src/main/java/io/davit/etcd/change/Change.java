package io.davit.etcd.change;

import com.google.protobuf.ByteString;
import io.davit.etcd.member.Message;
import io.davit.snapshot.RevisionKey;

/**
 * One write or deletion of a key, as an entry of etcd's own database.
 *
 * @param at where the database keeps it
 * @param keyValue what etcd keeps there
 */
public record Change(RevisionKey at, ByteString keyValue) {

    private static final int OVERHEAD = 200;

    /** @param place in the transaction, from 0 */
    static Change written(long revision, long place, ByteString keyValue) {
        return new Change(new RevisionKey(revision, place, false), keyValue);
    }

    static Change deleted(long revision, long place, ByteString key) {
        return new Change(
                new RevisionKey(revision, place, true),
                new Message().with(1, key).bytes());
    }

    /** About how many bytes of heap it takes. */
    int size() {
        return keyValue.size() + OVERHEAD;
    }

    public long revision() {
        return at.revision();
    }
}
