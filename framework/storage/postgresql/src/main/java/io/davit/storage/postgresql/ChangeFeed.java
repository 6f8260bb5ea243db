package io.davit.storage.postgresql;

import io.davit.storage.Change;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.watch.WatchProgress;
import io.davit.storage.watch.Watches;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls the database for new revisions, and publishes them to the watches of this process. It also notices when the database
 * has gone back in time.
 */
final class ChangeFeed {

    private static final Logger LOG = System.getLogger(ChangeFeed.class.getName());

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration POLL_INTERVAL_WITH_NOTIFICATIONS = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_LAG = Duration.ofSeconds(5);

    private final Database database;
    private final Confirmations confirmations;
    private final NotificationListener notifications;
    private final Watches watches;
    private final WatchProgress progress;
    private final CompletableFuture<StoreException> loss = new CompletableFuture<>();
    private final Thread thread =
            Thread.ofPlatform().name("davit-store-watch").daemon().unstarted(this::run);

    /** The highest revision that was announced since the last poll started. */
    private final AtomicLong expectedRevision = new AtomicLong();

    /** Completes when a poll that has not started yet has been published. */
    private final AtomicReference<@Nullable CompletableFuture<Void>> nextPoll = new AtomicReference<>();

    private final AtomicLong compactedRevision = new AtomicLong();
    private volatile Position position;
    private volatile long lastResponseNanos = System.nanoTime();
    private volatile boolean failing;
    private volatile boolean closed;

    private ChangeFeed(Database database, Confirmations confirmations, Head head, Position start) {
        this.database = database;
        this.confirmations = confirmations;
        this.notifications = new NotificationListener(database, this::expect);
        this.watches =
                new Watches(start.revision(), new VersionReader(database, confirmations, this::position)::replay);
        this.progress = new WatchProgress(start.revision());
        this.position = start;
        recordCompaction(head.compacted());
    }

    /** Returns a feed that starts at the latest revision. */
    static ChangeFeed fromLatest(Database database, Confirmations confirmations) {
        return database.call(session -> {
            Origin origin = Restores.advanceIfMoved(session, database.primary().url(), false);
            Position start = session.queryOne(
                    "SELECT revision, written_at FROM \"davit\".store_versions ORDER BY revision DESC LIMIT 1",
                    row -> new Position(row.getLong(1), row.getLong(2), origin.serverStartedAt()));
            Head head = Head.read(session, start);
            confirmations.await(session, head, start.revision());
            return new ChangeFeed(database, confirmations, head, start);
        });
    }

    void start() {
        thread.start();
        notifications.start();
    }

    Watches watches() {
        return watches;
    }

    WatchProgress progress() {
        return progress;
    }

    Position position() {
        return position;
    }

    long compactedRevision() {
        return compactedRevision.get();
    }

    void recordCompaction(long revision) {
        compactedRevision.accumulateAndGet(revision, Math::max);
    }

    /** Completes if this process can no longer follow the database. */
    CompletableFuture<StoreException> loss() {
        return loss;
    }

    boolean isDisconnected() {
        return failing || System.nanoTime() - lastResponseNanos > MAX_LAG.toNanos();
    }

    /** Announces a committed revision, so that it is fetched without delay. */
    void expect(long revision) {
        if (expectedRevision.getAndAccumulate(revision, Math::max) < revision) {
            LockSupport.unpark(thread);
        }
    }

    /** Waits until everything that was committed before this call is published. */
    void catchUp() {
        CompletableFuture<Void> poll = new CompletableFuture<>();
        CompletableFuture<Void> pending = nextPoll.compareAndExchange(null, poll);
        LockSupport.unpark(thread);
        try {
            (pending == null ? poll : pending)
                    .copy()
                    .orTimeout(MAX_LAG.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException cause
                    ? cause
                    : UnavailableException.late("timed out waiting for the changes in PostgreSQL: try again");
        }
    }

    void close() {
        closed = true;
        notifications.close();
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!closed && !loss.isDone()) {
            CompletableFuture<Void> waiters = nextPoll.getAndSet(null);
            expectedRevision.set(0);
            try {
                pollUpToHead();
                failing = false;
                if (waiters != null) {
                    waiters.complete(null);
                }
                awaitWork();
            } catch (RuntimeException e) { // the next poll may succeed, whatever the failure
                if (!failing && !closed && !loss.isDone()) {
                    LOG.log(Level.WARNING, "the store cannot watch for changes, and retries: {0}", e.getMessage());
                }
                failing = true;
                if (waiters != null) {
                    waiters.completeExceptionally(e);
                }
                pause(RETRY_DELAY, () -> closed);
            }
        }
    }

    private void awaitWork() {
        pause(
                notifications.isListening() ? POLL_INTERVAL_WITH_NOTIFICATIONS : POLL_INTERVAL,
                () -> closed || nextPoll.get() != null || expectedRevision.get() > position.revision());
    }

    private static void pause(Duration duration, BooleanSupplier until) {
        long deadline = System.nanoTime() + duration.toNanos();
        while (!until.getAsBoolean() && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(deadline - System.nanoTime());
        }
    }

    private void pollUpToHead() {
        long target = Long.MAX_VALUE;
        while (position.revision() < target) {
            ChangeBatch batch = poll();
            lastResponseNanos = System.nanoTime();
            if (position.revision() < batch.head().swept()) {
                throw lose("PostgreSQL has compacted revisions that this server missed while it was disconnected");
            }
            recordCompaction(batch.head().compacted());
            publish(batch.rows());
            target = Math.min(target, batch.head().latest());
        }
    }

    /** Follows the database to wherever it has moved, unless it has lost the position on its way. */
    private ChangeBatch poll() {
        try {
            Optional<ChangeBatch> batch = database.callReserved(this::readUnlessMoved);
            if (batch.isEmpty()) {
                position = position.on(database.callReserved(session ->
                        Restores.advanceIfMoved(session, database.primary().url(), true)));
                batch = database.callReserved(this::readUnlessLost);
            }
            return batch.orElseThrow(
                    () -> lose("PostgreSQL has gone back in time, and lacks revisions that this server has served"));
        } catch (SQLException e) {
            throw database.translate(e);
        }
    }

    private Optional<ChangeBatch> readUnlessLost(Session session) throws SQLException {
        Optional<ChangeBatch> batch = readUnlessMoved(session);
        if (batch.isEmpty()) {
            Schema.requireComplete(session);
            Restores.advancePast(session, position.revision());
        }
        return batch;
    }

    private Optional<ChangeBatch> readUnlessMoved(Session session) throws SQLException {
        try {
            ChangeBatch batch = ChangeBatch.read(session, position, position.revision());
            confirmations.await(session, batch.head(), batch.lastRevision());
            return Optional.of(batch);
        } catch (SQLException e) {
            if (FailureKind.of(e) == FailureKind.MOVED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private StoreException lose(String reason) {
        StoreException cause = UnavailableException.late(reason + ": start this server again");
        loss.complete(cause);
        return cause;
    }

    private void publish(List<ChangeBatch.Row> rows) {
        List<Change> changes = new ArrayList<>();
        long previous = position.revision();
        for (ChangeBatch.Row row : rows) {
            if (row.change() == null) {
                watches.publish(List.copyOf(changes), previous, progress::markVisible);
                changes.clear();
                watches.publishGap(previous, row.position().revision());
            } else {
                changes.add(row.change());
            }
            previous = row.position().revision();
        }
        if (!rows.isEmpty()) {
            position = rows.getLast().position();
            watches.publish(changes, position.revision(), progress::markVisible);
            progress.markDelivered(position.revision());
        }
    }
}
