package io.davit.storage.postgresql;

import io.davit.storage.CompactedException;
import io.davit.storage.FutureRevisionException;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The revisions of the database at the time of a query.
 *
 * @param compacted the revision up to which clients cannot read the history
 * @param swept the revision from which on every row still exists
 * @param synchronous whether commits wait for a standby
 */
record Head(long latest, long compacted, long swept, boolean synchronous) {

    /** A table with one row, which takes the parameters of a {@link Position}. */
    static final String TABLE = """
            (SELECT *, current_setting('synchronous_standby_names') <> '' AS synchronous FROM "davit".store_head(%s)) h""".formatted(Position.ARGUMENTS);

    /** Fails unless the database still contains the position. */
    static Head read(Session session, Position known) throws SQLException {
        return session.queryOne("SELECT * FROM " + TABLE, Head::of, known.and());
    }

    static Head of(ResultSet row) throws SQLException {
        return new Head(
                row.getLong("latest"), row.getLong("compacted"), row.getLong("swept"), row.getBoolean("synchronous"));
    }

    void requireReadable(long revision) {
        if (revision <= compacted) {
            throw new CompactedException(revision, compacted);
        }
        if (revision > latest) {
            throw new FutureRevisionException(revision, latest);
        }
    }
}
