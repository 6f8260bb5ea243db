package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.CompactedException;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.RevisionRefusedException;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;

/**
 * Tracks etcd's compacted revision. Other clients may compact too, and etcd does not report the revision, so it is
 * discovered from rejected reads.
 */
final class CompactedRevision {

    private final Members members;
    private final ByteString anyKey;
    private final WatchProgress watchProgress;

    private volatile long revision;

    CompactedRevision(Members members, ByteString anyKey, WatchProgress watchProgress) {
        this.members = members;
        this.anyKey = anyKey;
        this.watchProgress = watchProgress;
    }

    /** Returns the last known compacted revision. */
    long revision() {
        return revision;
    }

    /** Determines the compacted revision by querying etcd. */
    synchronized long find() {
        long kept = Math.max(1, revision);
        if (!isKept(kept)) {
            long gone = kept;
            kept = watchProgress.revision();
            while (!isKept(kept)) {
                gone = kept;
                kept = EtcdReader.newest(members, anyKey);
            }
            while (kept - gone > 1) {
                long middle = gone + (kept - gone) / 2;
                if (isKept(middle)) {
                    kept = middle;
                } else {
                    gone = middle;
                }
            }
            revision = kept;
        }
        return revision;
    }

    /**
     * @throws CompactedException if changes after this revision may have been compacted
     */
    void requireKept(long after) {
        if (after < revision || !isKept(after)) {
            throw new CompactedException(after, find());
        }
    }

    void compact(long upTo) {
        if (upTo <= revision) {
            return;
        }
        try {
            members.write(
                    KVGrpc.getCompactMethod(),
                    CompactionRequest.newBuilder().setRevision(upTo).build());
            advance(upTo);
        } catch (RevisionRefusedException e) {
            if (!e.isCompacted()) {
                throw new FutureRevisionException(upTo, watchProgress.revision());
            }
            find();
        }
    }

    private synchronized void advance(long to) {
        revision = Math.max(revision, to);
    }

    /* etcd still shows the compacted revision itself, so the oldest that it shows is the compacted one. */
    private boolean isKept(long at) {
        try {
            var unused = members.read(KVGrpc.getRangeMethod(), at(at));
            return true;
        } catch (RevisionRefusedException e) {
            return !e.isCompacted();
        }
    }

    private RangeRequest at(long at) {
        return RangeRequest.newBuilder()
                .setKey(anyKey)
                .setRevision(at)
                .setCountOnly(true)
                .build();
    }
}
