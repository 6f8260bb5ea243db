package io.davit.etcd.change;

import com.google.protobuf.ByteString;
import io.davit.etcdfile.RevisionKey;
import io.etcd.jetcd.api.KeyValue;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A put or delete of one key, as an entry of etcd's database.
 *
 * @param revisionKey the entry's key in the database
 * @param keyValue the entry's value
 * @param receivedAt when the operator received the change, which is after it was made; null if an earlier release
 *     recorded it
 * @param live whether it was received in real time, rather than while the recording was catching up
 * @param sampled whether its recorder also stored {@linkplain RevisionSample samples}, which earlier releases did not
 */
public record KeyChange(
        RevisionKey revisionKey,
        ByteString keyValue,
        @Nullable Instant receivedAt,
        boolean live,
        boolean sampled) {

    private static final int OVERHEAD_BYTES = 200;

    /**
     * @param subRevision the index within the transaction, from 0
     */
    static KeyChange put(long revision, long subRevision, ByteString keyValue) {
        return new KeyChange(new RevisionKey(revision, subRevision, false), keyValue, null, false, false);
    }

    static KeyChange delete(long revision, long subRevision, ByteString key) {
        return new KeyChange(
                new RevisionKey(revision, subRevision, true),
                KeyValue.newBuilder().setKey(key).build().toByteString(),
                null,
                false,
                false);
    }

    KeyChange withReceivedTime(Instant time, boolean isLive) {
        return new KeyChange(revisionKey, keyValue, time, isLive, sampled);
    }

    KeyChange asSampled() {
        return new KeyChange(revisionKey, keyValue, receivedAt, live, true);
    }

    /** Returns the approximate heap size in bytes. */
    int estimatedBytes() {
        return keyValue.size() + OVERHEAD_BYTES;
    }

    public long revision() {
        return revisionKey.revision();
    }
}
