package io.davit.etcd.change;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberClient.ClusterRevision;
import io.davit.etcd.member.MemberConnector;
import io.davit.repository.Repository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the changes and {@linkplain RevisionSample samples} of one history in its own thread, until it is stopped or
 * needs a new snapshot. It retries every failure, and needs nothing but etcd and the repository.
 */
public final class Recording {

    private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** How often samples are stored while there are no changes. Otherwise they are stored with each segment. */
    private static final Duration IDLE_SAVE_INTERVAL = Duration.ofSeconds(5);

    /** How long the watched member may lag behind the cluster before another takes over. */
    private static final Duration MAX_LAG = Duration.ofSeconds(3);

    private static final Duration CLOSED_CHECK_INTERVAL = Duration.ofSeconds(30);

    /** The state of a recording. */
    public sealed interface State {

        record Starting() implements State {}

        /**
         * @param revision the last revision in the change log
         * @param time when the recording last made progress, which a hung repository prevents
         */
        record Following(long revision, Instant time) implements State {}

        /** The last attempt has failed, so new changes exist only in etcd. */
        record Failing(RuntimeException cause) implements State {}

        /** The recording has ended, and only one that follows a new snapshot can continue. */
        record SnapshotNeeded(long restorableRevision, String reason) implements State {}

        record Stopped() implements State {}
    }

    /**
     * The snapshot that a recording follows.
     *
     * @param changeLogName the name of its history in the repository
     */
    public record Base(String changeLogName, long clusterId, long revision) {}

    /** Access to the repository, which the recording closes, and to etcd. */
    public record Access(Repository repository, MemberConnector connector) {}

    private final InstantSource clock;
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    private volatile State state = new State.Starting();
    private volatile boolean yielding;
    private volatile Base base;
    private volatile Access access;
    private @Nullable Access renewedAccess;
    private @Nullable RevisionSampler sampler;
    private @Nullable String lastEndpoint;

    private Recording(Base base, Access access, InstantSource clock) {
        this.base = base;
        this.access = access;
        this.clock = clock;
    }

    public static Recording start(Base base, Access access, InstantSource clock) {
        Recording recording = new Recording(base, access, clock);
        Thread.ofVirtual().name("etcd-change-recorder").start(recording::run);
        return recording;
    }

    public State state() {
        return state;
    }

    /**
     * Provides a newer snapshot and newer credentials for the next attempt.
     *
     * @return false if the recording is ending or follows another history; the caller then still owns the access
     */
    public synchronized boolean renew(Base newer, Access renewed) {
        if (stopRequested.getCount() == 0 || !newer.changeLogName().equals(base.changeLogName())) {
            return false;
        }
        if (renewedAccess != null) {
            renewedAccess.repository().close();
        }
        base = newer;
        renewedAccess = renewed;
        return true;
    }

    private synchronized void useRenewedAccess() {
        if (renewedAccess != null) {
            access.repository().close();
            access = renewedAccess;
            renewedAccess = null;
        }
    }

    /** Sets whether the recording stops when it finds that another one writes the same change log. */
    public void yieldToOthers(boolean yields) {
        yielding = yields;
    }

    /** Ends the recording within seconds, after it has stored what it has received. */
    public void stop() {
        stopRequested.countDown();
    }

    /** Returns whether the recording has ended within the timeout. */
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void run() {
        State last = new State.Stopped();
        try {
            last = recordWithRetries();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            stop();
            if (sampler != null) {
                sampler.close();
            }
            useRenewedAccess();
            access.repository().close();
            state = last;
            ended.countDown();
        }
    }

    private State recordWithRetries() throws InterruptedException {
        Duration delay = Duration.ZERO;
        while (!stopRequested.await(delay.toMillis(), TimeUnit.MILLISECONDS)) {
            useRenewedAccess();
            ChangeLog changeLog = new ChangeLog(access.repository(), base.changeLogName());
            try {
                return recordFromHealthyMember(changeLog);
            } catch (RuntimeException e) {
                boolean firstFailure = !(state instanceof State.Failing);
                if (firstFailure) {
                    LOG.warn("Cannot record the etcd changes of {}: {}", base.changeLogName(), e.getMessage());
                }
                delay = firstFailure ? Duration.ZERO : RETRY_DELAY;
                state = new State.Failing(e);
            } finally {
                trySaveSamples(changeLog);
            }
        }
        return new State.Stopped();
    }

    private void trySaveSamples(ChangeLog changeLog) {
        try {
            if (sampler != null) {
                sampler.saveTo(changeLog.samples());
            }
        } catch (RuntimeException e) {
            LOG.debug("Cannot store the revision samples of {} yet", base.changeLogName(), e);
        }
    }

    private State recordFromHealthyMember(ChangeLog changeLog) throws InterruptedException {
        long snapshot = base.revision();
        if (changeLog.isClosed()) {
            return new State.SnapshotNeeded(snapshot, "etcd's history has diverged since the last snapshot");
        }
        long end = changeLog.lastRevision().orElse(0L);
        long recorded = Math.max(end, snapshot);
        try (MemberClient member = access.connector().connectToHealthyMember(lastEndpoint)) {
            lastEndpoint = member.endpoint();
            ClusterRevision cluster = member.awaitLinearizableRead();
            if (cluster.clusterId() != base.clusterId()) {
                return new State.SnapshotNeeded(
                        recorded,
                        "etcd at %s has a different cluster ID than the last snapshot".formatted(member.endpoint()));
            }
            RevisionSampler samples = startSampler(recorded);
            String lost = "";
            for (long start : end > 0 && end < snapshot ? List.of(end, snapshot) : List.of(recorded)) {
                try (ChangeRecorder recorder = new ChangeRecorder(member, changeLog, start, clock)) {
                    return follow(member, recorder, samples, changeLog);
                } catch (EtcdException e) {
                    if (e.reason() == Reason.WentBack) {
                        changeLog.close();
                        return new State.SnapshotNeeded(recorded, String.valueOf(e.getMessage()));
                    }
                    if (e.reason() != Reason.Compacted && e.reason() != Reason.Gap) {
                        throw e;
                    }
                    lost = String.valueOf(e.getMessage());
                    LOG.warn(
                            "Cannot record the etcd changes that follow revision {}: {}",
                            changeLog.lastRevision().orElse(start),
                            lost);
                }
            }
            return new State.SnapshotNeeded(Math.max(changeLog.lastRevision().orElse(0L), snapshot), lost);
        }
    }

    /** The sampler outlives failed attempts, so that it has the times of the changes that are caught up later. */
    private RevisionSampler startSampler(long recorded) {
        if (sampler == null) {
            sampler = new RevisionSampler(() -> access.connector().createClients(), base.clusterId(), recorded, clock);
            sampler.start();
        }
        return sampler;
    }

    private State follow(MemberClient member, ChangeRecorder recorder, RevisionSampler samples, ChangeLog changeLog)
            throws InterruptedException {
        Ticker idleSave = new Ticker(IDLE_SAVE_INTERVAL);
        Ticker lagCheck = new Ticker(MAX_LAG);
        Ticker closedCheck = new Ticker(CLOSED_CHECK_INTERVAL);
        long expectedRevision = 0;
        while (stopRequested.getCount() > 0) {
            long before = recorder.writtenRevision();
            long conflicts = recorder.conflictCount();
            recorder.poll();
            if (yielding && recorder.conflictCount() > conflicts) {
                return new State.Stopped();
            }
            if (recorder.writtenRevision() > before || (!recorder.hasPendingChanges() && idleSave.isDue())) {
                samples.saveTo(changeLog.samples());
                idleSave.reset();
            }
            if (lagCheck.isDue()) {
                if (recorder.observedRevision() < expectedRevision) {
                    failIfLagging(member, recorder);
                }
                expectedRevision = samples.revision();
                lagCheck.reset();
            }
            if (closedCheck.isDue()) {
                if (changeLog.isClosed()) {
                    return new State.SnapshotNeeded(
                            recorder.writtenRevision(), "the recorded changes do not match the last snapshot");
                }
                closedCheck.reset();
            }
            state = new State.Following(recorder.writtenRevision(), clock.instant());
        }
        recorder.flushAll();
        return new State.Stopped();
    }

    /** A member that lags still answers its watches, but not a linearizable read. */
    private static void failIfLagging(MemberClient member, ChangeRecorder recorder) {
        try {
            member.readRevision(MAX_LAG);
        } catch (EtcdException e) {
            recorder.flushAll();
            throw e;
        }
    }

    /** Measures an interval on the monotonic clock. */
    private static final class Ticker {

        private final Duration interval;
        private long startNanos = System.nanoTime();

        Ticker(Duration interval) {
            this.interval = interval;
        }

        boolean isDue() {
            return System.nanoTime() - startNanos >= interval.toNanos();
        }

        void reset() {
            startNanos = System.nanoTime();
        }
    }
}
