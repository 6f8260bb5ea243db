package io.davit.storage.compaction;

import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compacts a store periodically, retaining every revision that was current within the retention period.
 *
 * <p>Start it after opening the store, and close it before the store. Each run records the current revision, and
 * compacts up to the latest recorded revision that is older than the retention period. With the defaults, a revision
 * stays readable for 5 to 10 minutes after the next one was written. A failed compaction is logged and retried in the
 * next run. The records are kept in the store, so they survive restarts.
 *
 * <p>The defaults match kube-apiserver's {@code --etcd-compaction-interval}.
 */
public final class CompactionSchedule implements AutoCloseable {

    public static final Duration DEFAULT_EVERY = Duration.ofMinutes(5);
    public static final Duration DEFAULT_KEEP = Duration.ofMinutes(5);

    private static final Logger LOG = System.getLogger(CompactionSchedule.class.getName());

    private final Store store;
    private final Clock clock;
    private final Supplier<Duration> retention;
    private final RevisionTimeline revisionTimeline;

    private @Nullable Future<?> scheduledTask;
    private @Nullable ScheduledExecutorService ownedExecutor;
    private boolean timelineRestored;
    private boolean closed;

    private CompactionSchedule(
            Store store, Clock clock, InstantSource elapsedTimeSource, Supplier<Duration> retention) {
        this.store = store;
        this.clock = clock;
        this.revisionTimeline = new RevisionTimeline(elapsedTimeSource);
        this.retention = retention;
    }

    /** Starts compacting every 5 minutes with a retention of 5 minutes, on a dedicated thread. */
    public static CompactionSchedule start(Store store) {
        return start(store, DEFAULT_KEEP);
    }

    /** Starts compacting on a dedicated thread, every 5 minutes or every {@code retention}, whichever is shorter. */
    public static CompactionSchedule start(Store store, Duration retention) {
        return startOnOwnThread(
                store, retention.compareTo(DEFAULT_EVERY) < 0 ? retention : DEFAULT_EVERY, () -> retention);
    }

    /** Starts compacting every 5 minutes on a dedicated thread, with a retention that each run asks for. */
    public static CompactionSchedule start(Store store, Supplier<Duration> retention) {
        return startOnOwnThread(store, DEFAULT_EVERY, retention);
    }

    private static CompactionSchedule startOnOwnThread(Store store, Duration interval, Supplier<Duration> retention) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("davit-compaction").factory());
        InstantSource monotonicClock = () -> Instant.EPOCH.plusNanos(System.nanoTime());
        CompactionSchedule schedule = new CompactionSchedule(store, Clock.systemUTC(), monotonicClock, retention);
        schedule.ownedExecutor = thread;
        return schedule.scheduleEvery(interval, thread);
    }

    /**
     * @param scheduler runs the compactions; {@link #close()} does not shut it down
     */
    public static CompactionSchedule start(
            Store store, Duration interval, Duration retention, Clock clock, ScheduledExecutorService scheduler) {
        return new CompactionSchedule(store, clock, clock, () -> retention).scheduleEvery(interval, scheduler);
    }

    private CompactionSchedule scheduleEvery(Duration interval, ScheduledExecutorService scheduler) {
        scheduledTask = scheduler.scheduleWithFixedDelay(
                this::compactExpiredRevisions, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    /** Stops scheduling compactions. One that is in progress completes. */
    @Override
    public synchronized void close() {
        closed = true;
        if (scheduledTask != null) {
            scheduledTask.cancel(false);
        }
        if (ownedExecutor != null) {
            ownedExecutor.shutdown();
        }
    }

    private synchronized void compactExpiredRevisions() {
        if (closed) {
            return;
        }
        try {
            if (!timelineRestored) {
                revisionTimeline.restore(store.remembered(), clock.instant(), store.revision());
                timelineRestored = true;
            }
            revisionTimeline.addSample(store.revision());
            Long old = revisionTimeline.pollOlderThan(retention.get());
            if (old != null) {
                // The recorded revision was the latest at that time, so it was still current within the retention
                // period.
                store.compact(old - 1);
            }
            store.remember(revisionTimeline.serialize(clock.instant()));
        } catch (StoreException e) {
            LOG.log(Level.WARNING, "compaction failed and will be retried: " + e.getMessage(), e);
        }
    }
}
