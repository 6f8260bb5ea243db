package io.davit.etcd.change;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.davit.etcd.change.ChangesProto.StoredChange;
import io.davit.etcd.change.ChangesProto.StoredLink;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcdfile.RevisionKey;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A contiguous range of changes.
 *
 * @param afterRevision the revision before the first change
 * @param lastRevision the revision of the last change
 * @param leaseTtls the granted TTL in seconds of each lease that keys were written with
 */
record ChangeLogSegment(long afterRevision, long lastRevision, List<KeyChange> changes, Map<Long, Long> leaseTtls) {

    /** Merges consecutive segments into one. */
    static ChangeLogSegment merge(List<ChangeLogSegment> segments) {
        List<KeyChange> changes = new ArrayList<>();
        Map<Long, Long> leases = new TreeMap<>();
        for (ChangeLogSegment changeLogSegment : segments) {
            changes.addAll(changeLogSegment.changes());
            leases.putAll(changeLogSegment.leaseTtls());
        }
        return new ChangeLogSegment(
                segments.getFirst().afterRevision(), segments.getLast().lastRevision(), changes, leases);
    }

    /** Returns the approximate heap size in bytes. */
    int estimatedBytes() {
        return changes.stream().mapToInt(KeyChange::estimatedBytes).sum();
    }

    /** Returns when a revision was received; null if that was not recorded. */
    @Nullable
    Instant receivedAt(long revision) {
        return changes.reversed().stream()
                .filter(change -> change.revision() == revision)
                .findFirst()
                .map(KeyChange::receivedAt)
                .orElse(null);
    }

    byte[] toBytes() {
        var stored = StoredLink.newBuilder()
                .setAfter(afterRevision)
                .setLast(lastRevision)
                .putAllLeaseTtls(leaseTtls);
        changes.forEach(change -> stored.addChanges(toStored(change)));
        return stored.build().toByteArray();
    }

    static ChangeLogSegment fromBytes(byte[] bytes) {
        // With aliasing, the changes share the array instead of copying it.
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        try {
            StoredLink stored = StoredLink.parseFrom(in);
            List<KeyChange> changes = stored.getChangesList().stream()
                    .map(ChangeLogSegment::fromStored)
                    .toList();
            return new ChangeLogSegment(
                    stored.getAfter(), stored.getLast(), changes, new TreeMap<>(stored.getLeaseTtlsMap()));
        } catch (IOException e) {
            throw new EtcdException(
                    Reason.InvalidAnswer, "the recorded changes are not valid protobuf: " + e.getMessage(), e);
        }
    }

    private static StoredChange toStored(KeyChange change) {
        Instant received = change.receivedAt();
        return StoredChange.newBuilder()
                .setRevisionKey(ByteString.copyFrom(change.revisionKey().toBytes()))
                .setKeyValue(change.keyValue())
                .setReceivedUnixNanos(received == null ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, received))
                .setLive(change.live())
                .setSampled(change.sampled())
                .build();
    }

    private static KeyChange fromStored(StoredChange stored) {
        return new KeyChange(
                RevisionKey.read(stored.getRevisionKey().toByteArray()),
                stored.getKeyValue(),
                stored.getReceivedUnixNanos() == 0 ? null : Instant.EPOCH.plusNanos(stored.getReceivedUnixNanos()),
                stored.getLive(),
                stored.getSampled());
    }
}
