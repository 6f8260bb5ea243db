package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.CompactedException;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.RevisionRefusedException;
import io.davit.storage.watch.WatchProgress;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;

/**
 * Tracks etcd's compacted revision. Other clients may compact too, and etcd does not report the revision, so it is
 * discovered from rejected reads.
 */
final class CompactedRevisionTracker {

    private final Members etcdClient;
    private final ByteString probeKey;
    private final WatchProgress watchProgress;

    private volatile long revision;

    CompactedRevisionTracker(Members etcdClient, ByteString probeKey, WatchProgress watchProgress) {
        this.etcdClient = etcdClient;
        this.probeKey = probeKey;
        this.watchProgress = watchProgress;
    }

    /** Returns the last known compacted revision. */
    long revision() {
        return revision;
    }

    /** Determines the compacted revision by querying etcd. */
    synchronized long fetchFromEtcd() {
        long retained = Math.max(1, revision);
        if (!isRetained(retained)) {
            long compacted = retained;
            retained = watchProgress.revision();
            while (!isRetained(retained)) {
                compacted = retained;
                retained = EtcdReader.fetchLatestRevision(etcdClient, probeKey);
            }
            while (retained - compacted > 1) {
                long middle = compacted + (retained - compacted) / 2;
                if (isRetained(middle)) {
                    retained = middle;
                } else {
                    compacted = middle;
                }
            }
            revision = retained;
        }
        return revision;
    }

    /**
     * @throws CompactedException if changes after this revision may have been compacted
     */
    void requireRetained(long after) {
        if (after < revision || !isRetained(after)) {
            throw new CompactedException(after, fetchFromEtcd());
        }
    }

    void compact(long upTo) {
        if (upTo <= revision) {
            return;
        }
        try {
            etcdClient.write(
                    KVGrpc.getCompactMethod(),
                    CompactionRequest.newBuilder().setRevision(upTo).build());
            advance(upTo);
        } catch (RevisionRefusedException e) {
            if (!e.isCompacted()) {
                throw new FutureRevisionException(upTo, watchProgress.revision());
            }
            fetchFromEtcd();
        }
    }

    private synchronized void advance(long to) {
        revision = Math.max(revision, to);
    }

    /* etcd still shows the compacted revision itself, so the oldest that it shows is the compacted one. */
    private boolean isRetained(long at) {
        try {
            var unused = etcdClient.read(KVGrpc.getRangeMethod(), probeRequest(at));
            return true;
        } catch (RevisionRefusedException e) {
            return !e.isCompacted();
        }
    }

    private RangeRequest probeRequest(long at) {
        return RangeRequest.newBuilder()
                .setKey(probeKey)
                .setRevision(at)
                .setCountOnly(true)
                .build();
    }
}
