package io.davit.storage.postgresql;

import io.davit.model.json.Json;
import java.sql.SQLException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Where the store is. The store contains its last known origin, so a backup carries that to wherever it is restored.
 *
 * @param tables identifies the tables, and changes when a dump is loaded
 * @param timeline changes when a standby is promoted or a backup is recovered
 * @param files the result of {@code store_origin()}, which also changes when the tables are rewritten
 * @param serverStartedAt is all that changes when a disk is restored
 * @param url the address at which the application has reached the store
 */
record Origin(String tables, String timeline, String files, long serverStartedAt, String url) {

    /** The row of {@code store_versions} that has the record. A column would need the privilege to alter the schema. */
    static final long ROW = -1;

    private static final String CURRENT = """
            SELECT concat_ws('/', substring(files FROM 'system ([^ ]+)'),
                (SELECT oid FROM pg_database WHERE datname = current_database()), '"davit".store_state'::regclass::oid),
              coalesce(substring(files FROM 'timeline ([^ ]+)'), ''), files, %s
            FROM "davit".store_origin() AS files""".formatted(ServerState.STARTED_AT);

    /** With {@code created}, compaction does not take the row for a deletion. */
    private static final String INSERT =
            "INSERT INTO \"davit\".store_versions (revision, written_at, value, created) VALUES (%d, 0, ?, 1) ON CONFLICT (revision) DO "
                    .formatted(ROW);

    /** What may have happened to the store between two origins. */
    enum Move {
        NONE,
        /** It is the same store, but may have lost its latest writes. */
        REWIND,
        /** It may also be a second store, beside the original. */
        COPY
    }

    static Origin current(Session session, JdbcUrl url) throws SQLException {
        return session.queryOne(
                CURRENT,
                row -> new Origin(
                        row.getString(1), row.getString(2), row.getString(3), row.getLong(4), url.toString()));
    }

    static Optional<Origin> recorded(Session session) throws SQLException {
        return session.query(
                "SELECT value FROM \"davit\".store_versions WHERE revision = " + ROW,
                rows -> rows.next() ? Optional.of(parse(Json.parse(rows.getBytes(1)))) : Optional.empty());
    }

    /** Returns the origin of a store that has recorded only the result of {@code store_origin()}. */
    Origin withFiles(String recordedFiles) {
        return recordedFiles.equals(files) ? this : new Origin("", "", recordedFiles, serverStartedAt, url);
    }

    /**
     * A database cannot tell a promoted standby from a backup that was recovered beside the original. So the store is the
     * original only if its application has moved with it.
     *
     * @param followed whether this process was using the store at its earlier origin
     */
    Move moveFrom(Origin earlier, boolean followed) {
        if (tables.equals(earlier.tables)
                && files.equals(earlier.files)
                && serverStartedAt == earlier.serverStartedAt) {
            return Move.NONE;
        }
        boolean sameAddress = tables.equals(earlier.tables) && url.equals(earlier.url);
        boolean namesStandby = new JdbcUrl(url).eachHost().size() > 1;
        return followed || (sameAddress && (namesStandby || timeline.equals(earlier.timeline)))
                ? Move.REWIND
                : Move.COPY;
    }

    void save(Session session) throws SQLException {
        session.execute(Session.readCommitted(INSERT + "UPDATE SET value = excluded.value"), (Object) toJson());
    }

    void saveIfAbsent(Session session) throws SQLException {
        session.execute(Session.readCommitted(INSERT + "NOTHING"), (Object) toJson());
    }

    private byte[] toJson() {
        return Json.bytes(Json.object()
                .put("tables", tables)
                .put("timeline", timeline)
                .put("files", files)
                .put("serverStartedAt", serverStartedAt)
                .put("url", url));
    }

    private static Origin parse(JsonNode json) {
        return new Origin(
                json.path("tables").asString(""),
                json.path("timeline").asString(""),
                json.path("files").asString(""),
                json.path("serverStartedAt").asLong(0),
                json.path("url").asString(""));
    }
}
