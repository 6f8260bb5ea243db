package io.davit.etcd.change;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.EtcdWatch;
import io.davit.etcd.member.MemberClient;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Watches a member and appends each change to the change log within a few seconds. */
public final class ChangeRecorder implements AutoCloseable {

    /**
     * The flush interval. Including the time to write a segment, at most the last five seconds of changes can be lost.
     */
    private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(2);

    /**
     * A member that sends nothing for this long, not even a requested progress notification, may be down, so another
     * must take over.
     */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(6);

    /** A segment ends with the revision that makes it reach this size. */
    private static final int TARGET_SEGMENT_BYTES = 2 << 20;

    /**
     * The maximum size of a segment. A revision cannot span segments, but only a range deletion of very many keys can
     * exceed this.
     */
    private static final int MAX_SEGMENT_BYTES = 48 << 20;

    private static final int MAX_CACHED_LEASES = 10_000;

    /** The TTL to record for a lease that has expired by the time it is queried, and so had little time left. */
    private static final long EXPIRED_LEASE_TTL_SECONDS = 60;

    private final MemberClient member;
    private final ChangeLog changeLog;
    private final long flushInterval;
    private final InstantSource clock;
    private final EtcdWatch watch;
    private final Map<Long, Long> leaseTtlCache = new HashMap<>();

    private long writtenRevision;
    private long observedRevision;
    private long subRevision;
    private int pendingBytes;

    /** Whether more changes of the revision {@code observedRevision} may follow in the next fragment. */
    private boolean awaitingFragment;

    /**
     * The revision of etcd when the watch started; 0 until its first response. Changes up to this revision were made at
     * an unknown earlier time.
     */
    private long startRevision;

    private long pendingSinceNanos;
    private long lastResponseNanos = System.nanoTime();

    private long conflictCount;

    private List<KeyChange> pendingChanges = new ArrayList<>();
    private Map<Long, Long> pendingLeaseTtls = new HashMap<>();

    /**
     * @param afterRevision the revision of a snapshot, or the end of the change log
     */
    public ChangeRecorder(MemberClient member, ChangeLog changeLog, long afterRevision) {
        this(member, changeLog, afterRevision, InstantSource.system());
    }

    /**
     * @param clock timestamps the changes
     */
    public ChangeRecorder(MemberClient member, ChangeLog changeLog, long afterRevision, InstantSource clock) {
        this(member, changeLog, afterRevision, FLUSH_INTERVAL, clock);
    }

    /**
     * @param delay the flush interval
     */
    ChangeRecorder(MemberClient member, ChangeLog changeLog, long afterRevision, Duration delay) {
        this(member, changeLog, afterRevision, delay, InstantSource.system());
    }

    private ChangeRecorder(
            MemberClient member, ChangeLog changeLog, long afterRevision, Duration flushInterval, InstantSource clock) {
        this.clock = clock;
        this.member = member;
        this.changeLog = changeLog;
        this.flushInterval = flushInterval.toNanos();
        this.writtenRevision = afterRevision;
        this.observedRevision = afterRevision;
        this.watch = member.watch(afterRevision + 1);
    }

    /** Returns the last revision in the change log. */
    public long writtenRevision() {
        return writtenRevision;
    }

    /** Returns whether changes have been received that are not written yet. */
    boolean hasPendingChanges() {
        return !pendingChanges.isEmpty();
    }

    /** Returns the last revision that was received. */
    long observedRevision() {
        return observedRevision;
    }

    /** Returns how often another recorder has written a segment first. */
    long conflictCount() {
        return conflictCount;
    }

    /**
     * Waits briefly for changes, and writes those received. Changes that another recorder has written are skipped.
     *
     * @throws EtcdException with the reason {@code Compacted} or {@code Gap} if changes are lost, so that the log can
     *     continue only from a new snapshot; with {@code WentBack} if etcd lacks recorded revisions, so that it has a
     *     different history; with {@code Overtaken} if the segment of another recorder is unreadable
     */
    public void poll() throws InterruptedException {
        try {
            receive();
        } catch (EtcdException e) {
            // The changes that etcd sent before it failed may exist nowhere else.
            if (e.reason() != Reason.Overtaken) {
                flushAll();
            }
            throw e;
        }
        if (!pendingChanges.isEmpty()
                && (pendingBytes > TARGET_SEGMENT_BYTES || System.nanoTime() - pendingSinceNanos >= flushInterval)) {
            flush();
        }
    }

    private void receive() throws InterruptedException {
        long left = pendingChanges.isEmpty() || awaitingFragment
                ? flushInterval
                : flushInterval - (System.nanoTime() - pendingSinceNanos);
        Optional<WatchResponse> response = left > 0 ? watch.next(Duration.ofNanos(left)) : Optional.empty();
        if (response.isPresent()) {
            lastResponseNanos = System.nanoTime();
            long revision = response.get().getHeader().getRevision();
            startRevision = startRevision == 0 ? revision : startRevision;
            failIfRolledBack(revision);
        } else if (System.nanoTime() - lastResponseNanos > IDLE_TIMEOUT.toNanos()) {
            throw new EtcdException(Reason.Unavailable, "etcd at %s stopped responding".formatted(member.endpoint()));
        } else {
            watch.requestProgress();
        }
        List<Event> events = response.map(WatchResponse::getEventsList).orElse(List.of());
        if (leaseTtlCache.size() > MAX_CACHED_LEASES) {
            leaseTtlCache.clear();
        }
        // This comes first because it can fail.
        for (Event event : events) {
            long lease = event.getKv().getLease();
            if (lease != 0 && !leaseTtlCache.containsKey(lease)) {
                leaseTtlCache.put(lease, fetchLeaseTtl(lease));
            }
        }
        events.forEach(this::onEvent);
        if (!events.isEmpty()) {
            awaitingFragment = EtcdWatch.isFragment(response.orElseThrow());
        }
    }

    /**
     * Fails if etcd's revision has gone backward. An etcd that was restored from an old snapshot would send nothing
     * until it reached this revision again, with different changes.
     */
    private void failIfRolledBack(long revision) {
        // Only a linearizable read tells a restored cluster from a member that lags.
        if (revision < writtenRevision && member.awaitLinearizableRead().revision() < writtenRevision) {
            throw new EtcdException(
                    Reason.WentBack,
                    "etcd at %s is at revision %d, but changes up to %d are recorded: it was restored to an earlier state"
                            .formatted(member.endpoint(), revision, writtenRevision));
        }
    }

    private void onEvent(Event event) {
        KeyValue keyValue = event.getKv();
        long revision = keyValue.getModRevision();
        if (revision != observedRevision && revision != observedRevision + 1) {
            throw new EtcdException(
                    Reason.Gap,
                    "etcd at %s sent revision %d after %d: the changes in between are missing"
                            .formatted(member.endpoint(), revision, observedRevision));
        }
        if (revision != observedRevision && pendingBytes > TARGET_SEGMENT_BYTES) {
            awaitingFragment = false;
            flush();
        }
        awaitingFragment = true;
        subRevision = revision == observedRevision ? subRevision + 1 : 0;
        observedRevision = revision;
        if (revision <= writtenRevision) {
            return;
        }
        if (pendingChanges.isEmpty()) {
            pendingSinceNanos = System.nanoTime();
        }
        KeyChange change = event.getType() == Event.EventType.DELETE
                ? KeyChange.delete(revision, subRevision, keyValue.getKey())
                : KeyChange.put(revision, subRevision, keyValue.toByteString());
        pendingChanges.add(change.withReceivedTime(clock.instant(), revision > startRevision)
                .asSampled());
        pendingBytes += pendingChanges.getLast().estimatedBytes();
        if (pendingBytes > MAX_SEGMENT_BYTES) {
            throw new EtcdException(
                    Reason.Gap,
                    "revision %d of etcd at %s changes too many keys to be recorded"
                            .formatted(revision, member.endpoint()));
        }
        long lease = keyValue.getLease();
        if (lease != 0) {
            pendingLeaseTtls.put(lease, leaseTtlCache.getOrDefault(lease, EXPIRED_LEASE_TTL_SECONDS));
        }
    }

    private long fetchLeaseTtl(long lease) {
        long seconds = member.grantedTtlSeconds(lease);
        return seconds > 0 ? seconds : EXPIRED_LEASE_TTL_SECONDS;
    }

    /** Writes all revisions that have been received completely, unless another recorder does. */
    void flushAll() {
        while (lastCompleteRevision() > writtenRevision) {
            flush();
        }
    }

    private long lastCompleteRevision() {
        return awaitingFragment ? observedRevision - 1 : observedRevision;
    }

    /** Writes the revisions that have been received completely, or else drops those that another recorder has. */
    private void flush() {
        long last = lastCompleteRevision();
        if (last <= writtenRevision) {
            return;
        }
        List<KeyChange> complete = pendingChanges.stream()
                .takeWhile(change -> change.revision() <= last)
                .toList();
        if (changeLog.addSegment(new ChangeLogSegment(writtenRevision, last, complete, pendingLeaseTtls))) {
            writtenRevision = last;
        } else {
            conflictCount++;
            long end = changeLog.endOfSegment(writtenRevision);
            if (end == writtenRevision) {
                throw new EtcdException(
                        Reason.Overtaken,
                        "another writer has already recorded the changes after revision %d".formatted(writtenRevision));
            }
            writtenRevision = end;
        }
        pendingChanges.removeIf(change -> change.revision() <= writtenRevision);
        pendingLeaseTtls = pendingChanges.isEmpty() ? new HashMap<>() : pendingLeaseTtls;
        pendingBytes =
                pendingChanges.stream().mapToInt(KeyChange::estimatedBytes).sum();
    }

    @Override
    public void close() {
        watch.close();
    }
}
