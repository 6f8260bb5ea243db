package io.davit.storage.postgresql;

import java.sql.SQLException;

/**
 * A row in the store of a former primary that names the timeline of its successor. It tells a server that starts while only
 * the former primary responds.
 */
final class Fence {

    private static final long ROW = -2;

    /** A former primary has lost its synchronous standby. With {@code created}, compaction leaves the row alone. */
    private static final String SET = Session.readCommitted("""
            SET LOCAL synchronous_commit = local;
            INSERT INTO "davit".store_versions (revision, written_at, value, created)
            VALUES (%d, 0, convert_to(json_build_object('system', ?::bigint, 'timeline', ?::bigint)::text, 'UTF8'), 1)
            ON CONFLICT (revision) DO UPDATE SET value = excluded.value""".formatted(ROW));

    private static final String READ = """
            SELECT (fence ->> 'timeline')::bigint
            FROM (SELECT convert_from(value, 'UTF8')::json AS fence FROM "davit".store_versions WHERE revision = %d) stored
            WHERE (fence ->> 'system')::bigint = ?""".formatted(ROW);

    private Fence() {}

    static void set(Session session, long system, long timeline) throws SQLException {
        session.execute(SET, system, timeline);
    }

    /** Returns the successor's timeline, or 0 if none is known. */
    static long read(Session session, long system) throws SQLException {
        return session.probe(READ, system);
    }

    static void remove(Session session) throws SQLException {
        session.execute(Session.readCommitted("DELETE FROM \"davit\".store_versions WHERE revision = " + ROW));
    }
}
