package io.davit.storage.postgresql;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;

/** Skips the revisions that a restore or a failover may have lost, so that none is used twice. */
final class Restores {

    private static final Logger LOG = System.getLogger(Restores.class.getName());

    private Restores() {}

    /** Advances the revision if the data is no longer in the database that wrote it. */
    static void advanceIfMoved(Session session) throws SQLException {
        if (session.queryOne(
                "SELECT origin <> \"davit\".store_origin() FROM \"davit\".store_state", row -> row.getBoolean(1))) {
            LOG.log(Level.WARNING, "PostgreSQL was restored or has failed over, so the store advances its revision");
            advance(session, 0);
        }
    }

    /** Advances the revision above one that clients have seen, unless another server has done so. */
    static void advancePast(Session session, long seen) throws SQLException {
        if (session.queryOne("SELECT compacted <= ? FROM \"davit\".store_state", row -> row.getBoolean(1), seen)) {
            advance(session, seen);
        }
    }

    private static void advance(Session session, long seen) throws SQLException {
        session.execute("CALL \"davit\".store_advance(?)", seen);
    }
}
