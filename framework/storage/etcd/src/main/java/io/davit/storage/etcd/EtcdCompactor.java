package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.etcd.connection.Members;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Compacts etcd periodically, coordinating with the other servers that share it.
 *
 * <p>A shared key records the latest revision at some time. Once that record is old enough, the first server to replace
 * it compacts up to that revision. Compaction therefore does not depend on any server's uptime.
 */
final class EtcdCompactor implements AutoCloseable {

    private static final ByteString COMPACTION_KEY = ByteString.copyFromUtf8("davit_compact_rev");

    /** The keys with which Davit and kube-apiserver coordinate compaction. */
    static final Set<ByteString> COMPACTION_COORDINATION_KEYS =
            Set.of(COMPACTION_KEY, ByteString.copyFromUtf8("compact_rev_key"));

    private static final Logger LOG = System.getLogger(EtcdCompactor.class.getName());
    private static final long MAX_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Members etcdClient;
    private final CompactedRevisionTracker compactionTracker;
    private final Duration retention;
    private final Clock clock;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("davit-etcd-compaction").factory());

    private EtcdCompactor(
            Members etcdClient, CompactedRevisionTracker compactionTracker, Duration retention, Clock clock) {
        this.etcdClient = etcdClient;
        this.compactionTracker = compactionTracker;
        this.retention = retention;
        this.clock = clock;
    }

    static EtcdCompactor start(Members members, CompactedRevisionTracker compactionTracker, Duration retention) {
        EtcdCompactor compactor = new EtcdCompactor(members, compactionTracker, retention, Clock.systemUTC());
        long intervalMillis = Math.clamp(retention.toMillis() / 10, 10, MAX_INTERVAL_MILLIS);
        var unused = compactor.timer.scheduleWithFixedDelay(
                compactor::compactAndLogFailure, 0, intervalMillis, TimeUnit.MILLISECONDS);
        return compactor;
    }

    private void compactAndLogFailure() {
        try {
            compactIfDue();
        } catch (RuntimeException e) {
            if (!timer.isShutdown()) {
                LOG.log(Level.WARNING, "etcd compaction failed and will be retried reason={0}", e.getMessage());
            }
        }
    }

    private void compactIfDue() {
        RangeResponse response = etcdClient.read(
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder().setKey(COMPACTION_KEY).build());
        KeyValue key = response.getKvsCount() == 0 ? KeyValue.getDefaultInstance() : response.getKvs(0);
        RevisionSample previousSample = RevisionSample.parse(key.getValue().toStringUtf8());
        RevisionSample now = new RevisionSample(response.getHeader().getRevision(), clock.instant());
        if (previousSample != null && previousSample.isWithin(retention, now)) {
            compactionTracker.fetchFromEtcd();
            return;
        }
        boolean wonCompareAndSet = etcdClient
                .write(
                        KVGrpc.getTxnMethod(),
                        KvMapper.buildCompareAndSetTxn(
                                COMPACTION_KEY,
                                key.getModRevision(),
                                now.toString().getBytes(StandardCharsets.UTF_8)))
                .getSucceeded();
        if (wonCompareAndSet && previousSample != null && previousSample.time().isBefore(now.time())) {
            compactionTracker.compact(previousSample.revision());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    /** The latest revision at a point in time. */
    private record RevisionSample(long revision, Instant time) {

        /** Parses the record; returns null if it is missing or was not written by this class. */
        static @Nullable RevisionSample parse(String text) {
            int space = text.indexOf(' ');
            try {
                return space < 0
                        ? null
                        : new RevisionSample(
                                Long.parseLong(text.substring(0, space)), Instant.parse(text.substring(space + 1)));
            } catch (NumberFormatException | DateTimeException e) {
                return null;
            }
        }

        /** Tolerates clock skew between servers: a record from far in the future must not block compaction forever. */
        boolean isWithin(Duration retention, RevisionSample other) {
            return Duration.between(time, other.time).abs().compareTo(retention) < 0;
        }

        @Override
        public String toString() {
            return revision + " " + time;
        }
    }
}
