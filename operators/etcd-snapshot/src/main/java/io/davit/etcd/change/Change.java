package io.davit.etcd.change;

import com.google.protobuf.ByteString;
import io.davit.snapshot.RevisionKey;
import io.etcd.jetcd.api.KeyValue;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One write or deletion of a key, as an entry of etcd's own database.
 *
 * @param at where the database keeps it
 * @param keyValue what etcd keeps there
 * @param received when the operator received it, which is after it was made; null if an earlier release recorded it
 * @param live whether it was received as it was made, and not when the recording caught up
 */
public record Change(
        RevisionKey at, ByteString keyValue, @Nullable Instant received, boolean live) {

    private static final int OVERHEAD = 200;

    /** @param place in the transaction, from 0 */
    static Change written(long revision, long place, ByteString keyValue) {
        return new Change(new RevisionKey(revision, place, false), keyValue, null, false);
    }

    static Change deleted(long revision, long place, ByteString key) {
        return new Change(
                new RevisionKey(revision, place, true),
                KeyValue.newBuilder().setKey(key).build().toByteString(),
                null,
                false);
    }

    Change receivedAt(Instant time, boolean isLive) {
        return new Change(at, keyValue, time, isLive);
    }

    /** About how many bytes of heap it takes. */
    int size() {
        return keyValue.size() + OVERHEAD;
    }

    public long revision() {
        return at.revision();
    }
}
