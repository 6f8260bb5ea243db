package io.davit.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.storage.postgresql.Origin.Move;
import io.davit.storage.restore.Lineage;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;

/** Skips the revisions that a restore or a failover may have lost, so that none is used twice, and records the event. */
final class Restores {

    private static final Logger LOG = System.getLogger(Restores.class.getName());

    private static final String REVISION_OF_KEY = """
            SELECT coalesce((SELECT CASE WHEN created > 0 THEN revision END FROM "davit".store_versions
              WHERE key BETWEEN ? AND ? ORDER BY key, revision DESC LIMIT 1), 0)""";

    private Restores() {}

    /**
     * Advances the revision unless the store is at its recorded origin, and returns the current one. That is saved last,
     * so the next server repeats what is interrupted.
     *
     * @param followed whether this process has used the store before
     */
    static Origin advanceIfMoved(Session session, JdbcUrl url, boolean followed) throws SQLException {
        Schema.requireComplete(session);
        Origin current = Origin.current(session, url);
        String files = session.queryOne("SELECT origin FROM \"davit\".store_state", row -> row.getString(1));
        Origin recorded = Origin.recorded(session).orElse(null);
        if (recorded == null) {
            recorded = current.withFiles(files);
            recorded.saveIfAbsent(session);
        }
        Move move = current.moveFrom(recorded, followed);
        if (move != Move.NONE || !files.equals(current.files())) {
            LOG.log(
                    Level.INFO,
                    "PostgreSQL has restarted, has failed over or was restored, so the store advances its revision");
            advance(session, 0);
        }
        if (move == Move.COPY) {
            recordEvent(session, Lineage.COPY);
        }
        if (!current.equals(recorded)) {
            current.save(session);
        }
        return current;
    }

    /** Advances the revision above one that clients have seen, unless another server has done so. */
    static void advancePast(Session session, long seen) throws SQLException {
        if (session.queryOne("SELECT compacted <= ? FROM \"davit\".store_state", row -> row.getBoolean(1), seen)) {
            advance(session, seen);
        }
    }

    private static void advance(Session session, long seen) throws SQLException {
        session.execute("CALL \"davit\".store_advance(?)", seen);
        recordEvent(session, Lineage.REWIND);
    }

    /** An empty store stays empty. If the comparison fails, another server has just recorded the same event. */
    private static void recordEvent(Session session, Lineage event) throws SQLException {
        if (session.queryOne(
                "SELECT EXISTS (SELECT FROM \"davit\".store_versions WHERE key IS NOT NULL)",
                row -> row.getBoolean(1))) {
            byte[] key = event.key().getBytes(UTF_8);
            long expected = session.queryOne(REVISION_OF_KEY, row -> row.getLong(1), key, key);
            session.execute(
                    "CALL \"davit\".store_write(0, 0, ARRAY[?::bytea], ARRAY[?::bigint], ARRAY[?::bytea], '{}')",
                    key,
                    expected,
                    Lineage.newValue());
        }
    }
}
