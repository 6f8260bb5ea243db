package io.davit.storage.postgresql;

import java.sql.SQLException;

/**
 * What one of the URL's hosts says about itself.
 *
 * @param startedAt identifies the running server, which several hosts may lead to
 * @param system is shared by a primary and its standbys; 0 if it is hidden
 * @param timeline increases with each promotion; 0 if it is hidden
 * @param latestKnownTimeline is higher than its own if it has a {@link Fence}
 */
record ServerState(boolean primary, long startedAt, long system, long timeline, long latestKnownTimeline) {

    /** The server's start time in microseconds, as SQL. */
    static final String STARTED_AT = "(extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint";

    static ServerState read(Session session) throws SQLException {
        boolean primary = session.queryOne("SELECT NOT pg_is_in_recovery()", row -> row.getBoolean(1));
        long startedAt = session.queryOne("SELECT " + STARTED_AT, row -> row.getLong(1));
        long system = session.probe("SELECT (pg_control_system()).system_identifier");
        long timeline = session.probe(
                primary
                        ? "SELECT ('x' || left(pg_walfile_name('0/1'), 8))::bit(32)::bigint"
                        : "SELECT (pg_control_checkpoint()).timeline_id");
        return new ServerState(primary, startedAt, system, timeline, Math.max(timeline, Fence.read(session, system)));
    }
}
