package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.ResponseTooLargeException;
import io.davit.storage.etcd.connection.RevisionRefusedException;
import io.davit.storage.watch.WatchProgress;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Performs linearizable reads of keys and ranges, at the latest or an earlier revision. */
final class EtcdReader {

    /** etcd limits a response only by its number of keys, so a larger one is rejected unread, and requested in parts. */
    private static final int MAX_RESPONSE_BYTES = 2 * Page.MAX_BYTES;

    private final Members etcdClient;
    private final KeySpace keySpace;
    private final KvMapper kvMapper;
    private final WatchProgress watchProgress;
    private final CompactedRevisionTracker compactionTracker;
    private final SharedWatch sharedWatch;

    /**
     * @param sharedWatch is notified of the revisions in responses
     */
    EtcdReader(
            Members etcdClient,
            KeySpace keySpace,
            WatchProgress watchProgress,
            CompactedRevisionTracker compactionTracker,
            SharedWatch sharedWatch) {
        this.etcdClient = etcdClient;
        this.keySpace = keySpace;
        this.kvMapper = new KvMapper(keySpace);
        this.watchProgress = watchProgress;
        this.compactionTracker = compactionTracker;
        this.sharedWatch = sharedWatch;
    }

    /** Queries etcd for its latest revision. */
    static long fetchLatestRevision(Members members, ByteString anyKey) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(anyKey).setCountOnly(true).build();
        return members.read(KVGrpc.getRangeMethod(), request).getHeader().getRevision();
    }

    Optional<Entry> get(String key) {
        return kvMapper.firstEntry(read(singleKeyRequest(key).build()));
    }

    Optional<Entry> get(String key, long revision) {
        return kvMapper.firstEntry(readAt(revision, singleKeyRequest(key)));
    }

    private RangeRequest.Builder singleKeyRequest(String key) {
        return RangeRequest.newBuilder().setKey(keySpace.toEtcdKey(key));
    }

    /** Implements {@link io.davit.storage.Store#list}. */
    Page list(String prefix, @Nullable String after, int limit, long revision) {
        if (limit > 0) {
            return readPage(keySpace.rangeOf(prefix, after), limit, revision);
        }
        Scan<Entry> all = scan(prefix, after, revision, Function.identity());
        return new Page(all.items(), all.revision(), false, 0);
    }

    /** Maps all entries, with one page in memory at a time. */
    <T> Scan<T> scan(String prefix, @Nullable String after, long revision, Function<Entry, T> mapper) {
        while (true) {
            try {
                List<T> items = new ArrayList<>();
                Page page = readPage(keySpace.rangeOf(prefix, after), Page.FIRST_LIMIT, revision);
                while (true) {
                    page.entries().forEach(entry -> items.add(mapper.apply(entry)));
                    if (!page.more()) {
                        return new Scan<>(items, page.revision());
                    }
                    page = readPage(
                            keySpace.rangeOf(prefix, page.entries().getLast().key()),
                            page.nextLimit(),
                            page.revision());
                }
            } catch (CompactedException e) {
                if (revision > 0) {
                    throw e;
                }
                // The revision was compacted during a long list. The caller wants the latest state, so start again.
            }
        }
    }

    private Page readPage(KeySpace.Range range, int limit, long revision) {
        try {
            return readRange(range, limit, revision);
        } catch (ResponseTooLargeException e) {
            return readPage(range, Math.max(1, limit / 8), revision);
        }
    }

    private Page readRange(KeySpace.Range range, int limit, long revision) {
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(range.rangeStart())
                .setRangeEnd(range.isEmpty() ? range.rangeStart() : range.rangeEnd())
                .setLimit(limit);
        RangeResponse response = revision == 0 ? read(request.build()) : readAt(revision, request);
        List<Entry> entries =
                response.getKvsList().stream().map(kvMapper::toEntry).toList();
        long at = revision == 0 ? response.getHeader().getRevision() : revision;
        return new Page(entries, at, response.getMore(), response.getCount() - entries.size());
    }

    /** Returns whether etcd has keys outside the store, other than those that coordinate compaction. */
    boolean hasKeysOutsidePrefix() {
        return keySpace.rangesOutsidePrefix().stream()
                .map(range -> RangeRequest.newBuilder()
                        .setKey(range.rangeStart())
                        .setRangeEnd(range.rangeEnd())
                        .setKeysOnly(true)
                        .setLimit(EtcdCompactor.COMPACTION_COORDINATION_KEYS.size() + 1)
                        .build())
                .flatMap(request -> read(request).getKvsList().stream())
                .anyMatch(keyValue -> !EtcdCompactor.COMPACTION_COORDINATION_KEYS.contains(keyValue.getKey()));
    }

    private RangeResponse readAt(long revision, RangeRequest.Builder request) {
        if (revision <= compactionTracker.revision()) {
            throw new CompactedException(revision, compactionTracker.revision());
        }
        try {
            return read(request.setRevision(revision).build());
        } catch (RevisionRefusedException e) {
            throw e.isCompacted()
                    ? new CompactedException(revision, compactionTracker.fetchFromEtcd())
                    : new FutureRevisionException(revision, watchProgress.revision());
        }
    }

    private RangeResponse read(RangeRequest request) {
        RangeResponse response = request.getRangeEnd().isEmpty()
                ? etcdClient.read(KVGrpc.getRangeMethod(), request)
                : etcdClient.readMany(
                        KVGrpc.getRangeMethod(),
                        request,
                        request.getLimit() > 1 ? MAX_RESPONSE_BYTES : Integer.MAX_VALUE);
        sharedWatch.expectRevision(response.getHeader().getRevision());
        return response;
    }
}
