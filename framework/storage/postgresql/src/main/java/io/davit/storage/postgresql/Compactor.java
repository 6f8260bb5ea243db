package io.davit.storage.postgresql;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Deletes superseded versions in small transactions, which block no write. Any number of servers may do so at once. */
record Compactor(Database database, ChangeFeed feed) {

    private static final Logger LOG = System.getLogger(Compactor.class.getName());
    private static final long MAX_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    /**
     * Visits each row once. A deletion stays while it is the row at {@code swept}, because a server may be at that position.
     * A failover may lose a sweep, so it does not wait for a standby.
     */
    private static final String SWEEP = Session.readCommitted("""
            SET LOCAL synchronous_commit = local;
            WITH state AS MATERIALIZED (SELECT swept FROM "davit".store_state FOR UPDATE),
            candidates AS MATERIALIZED (
              SELECT revision, previous,
                coalesce((SELECT length(value) FROM "davit".store_versions WHERE revision = v.previous), 0) AS bytes
              FROM "davit".store_versions v
              WHERE revision > (SELECT swept FROM state) AND revision <= ? ORDER BY revision LIMIT 1000),
            batch AS (
              SELECT * FROM (SELECT *, sum(bytes) OVER (ORDER BY revision) - bytes AS earlier_bytes FROM candidates) measured
              WHERE earlier_bytes < 32000000),
            bound AS (SELECT max(revision) AS last FROM batch),
            deleted AS (
              DELETE FROM "davit".store_versions WHERE revision = ANY (ARRAY(
                SELECT previous FROM batch UNION ALL
                SELECT revision FROM "davit".store_versions
                WHERE revision >= (SELECT swept FROM state) AND revision < (SELECT last FROM bound) AND created = 0))),
            updated AS (
              UPDATE "davit".store_state SET swept = last, compacted = greatest(compacted, last) FROM bound WHERE last > 0)
            SELECT coalesce(last, 0) FROM bound""");

    /**
     * The revision before the first recent one was current within the retention period, so it stays readable. A row from far in
     * the future does not count as recent, or it would block compaction.
     */
    private static final String EXPIRED = """
            SELECT coalesce(
              (SELECT revision - 1 FROM "davit".store_versions
               WHERE revision > swept AND abs(written_at - "davit".store_time()) < ? ORDER BY revision LIMIT 1),
              (SELECT max(revision) FROM "davit".store_versions)) - 1
            FROM "davit".store_state""";

    void compact(long revision) {
        long swept;
        do {
            swept = database.call(session -> session.queryOne(SWEEP, row -> row.getLong(1), revision));
            feed.recordCompaction(swept);
        } while (swept > 0 && swept < revision);
    }

    AutoCloseable schedule(Duration retention) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("davit-store-compaction").factory());
        Runnable task = () -> {
            try {
                long expired = database.call(session ->
                        session.queryOne(EXPIRED, row -> row.getLong(1), TimeUnit.MICROSECONDS.convert(retention)));
                compact(Math.min(expired, feed.position().revision())); // later ones may be unconfirmed
            } catch (RuntimeException e) {
                if (!timer.isShutdown()) {
                    LOG.log(Level.WARNING, "compaction failed and will be retried: {0}", e.getMessage());
                }
            }
        };
        long interval = Math.clamp(retention.toMillis() / 10, 10, MAX_INTERVAL_MILLIS);
        var unused = timer.scheduleWithFixedDelay(task, interval, interval, TimeUnit.MILLISECONDS);
        return timer::shutdownNow;
    }
}
