package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.Page;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.RevisionRefusedException;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Performs linearizable reads of keys and ranges, at the latest or an earlier revision. */
final class EtcdReader {

    /** The size of the first page of an unlimited list. */
    private static final int FIRST = 500;

    private static final int MOST = 10_000;

    /** The approximate size in bytes of each following page. */
    private static final long AT_ONCE = 16L << 20;

    private final Members members;
    private final KeySpace keys;
    private final KvMapper kv;
    private final WatchProgress watchProgress;
    private final CompactedRevision compaction;
    private final SharedWatch feed;

    /**
     * @param feed is notified of the revisions in responses
     */
    EtcdReader(
            Members members,
            KeySpace keys,
            WatchProgress watchProgress,
            CompactedRevision compaction,
            SharedWatch feed) {
        this.members = members;
        this.keys = keys;
        this.kv = new KvMapper(keys);
        this.watchProgress = watchProgress;
        this.compaction = compaction;
        this.feed = feed;
    }

    /** Queries etcd for its latest revision. */
    static long newest(Members members, ByteString anyKey) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(anyKey).setCountOnly(true).build();
        return members.read(KVGrpc.getRangeMethod(), request).getHeader().getRevision();
    }

    Optional<Entry> get(String key) {
        return kv.first(read(one(key).build()));
    }

    Optional<Entry> get(String key, long revision) {
        return kv.first(asOf(revision, one(key)));
    }

    private RangeRequest.Builder one(String key) {
        return RangeRequest.newBuilder().setKey(keys.theirs(key));
    }

    /** Implements {@link io.davit.storage.Store#list}. */
    Page list(String prefix, @Nullable String after, int limit, long revision) {
        KeySpace.Range range = keys.below(prefix, after);
        if (limit > 0) {
            return range(range, limit, revision);
        }
        while (true) {
            try {
                return whole(prefix, range(range, FIRST, revision));
            } catch (CompactedException e) {
                if (revision > 0) {
                    throw e;
                }
                // The revision was compacted during a long list. The caller wants the latest state, so start again.
            }
        }
    }

    private Page whole(String prefix, Page first) {
        List<Entry> entries = new ArrayList<>(first.entries());
        Page page = first;
        while (page.more()) {
            page = range(keys.below(prefix, entries.getLast().key()), fitting(page.entries()), first.revision());
            entries.addAll(page.entries());
        }
        return new Page(entries, first.revision(), false, 0);
    }

    /** Returns the next page size, assuming that entries are as large as the previous ones. */
    private static int fitting(List<Entry> before) {
        long bytes = before.stream().mapToLong(entry -> entry.value().length).sum();
        return Math.clamp(AT_ONCE * before.size() / Math.max(1, bytes), 1, MOST);
    }

    private Page range(KeySpace.Range range, int limit, long revision) {
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(range.begin())
                .setRangeEnd(range.isEmpty() ? range.begin() : range.end())
                .setLimit(limit);
        RangeResponse found = revision == 0 ? read(request.build()) : asOf(revision, request);
        List<Entry> entries = found.getKvsList().stream().map(kv::entry).toList();
        long at = revision == 0 ? found.getHeader().getRevision() : revision;
        return new Page(entries, at, found.getMore(), found.getCount() - entries.size());
    }

    /** Returns whether etcd has keys outside the store, other than those that coordinate compaction. */
    boolean findKeysOfOthers() {
        return keys.others().stream()
                .map(range -> RangeRequest.newBuilder()
                        .setKey(range.begin())
                        .setRangeEnd(range.end())
                        .setKeysOnly(true)
                        .setLimit(EtcdCompactor.KEYS.size() + 1)
                        .build())
                .flatMap(request -> read(request).getKvsList().stream())
                .anyMatch(found -> !EtcdCompactor.KEYS.contains(found.getKey()));
    }

    private RangeResponse asOf(long revision, RangeRequest.Builder request) {
        if (revision <= compaction.revision()) {
            throw new CompactedException(revision, compaction.revision());
        }
        try {
            return read(request.setRevision(revision).build());
        } catch (RevisionRefusedException e) {
            throw e.isCompacted()
                    ? new CompactedException(revision, compaction.find())
                    : new FutureRevisionException(revision, watchProgress.revision());
        }
    }

    private RangeResponse read(RangeRequest request) {
        RangeResponse found = request.getRangeEnd().isEmpty()
                ? members.read(KVGrpc.getRangeMethod(), request)
                : members.readMany(KVGrpc.getRangeMethod(), request);
        feed.expect(found.getHeader().getRevision());
        return found;
    }
}
