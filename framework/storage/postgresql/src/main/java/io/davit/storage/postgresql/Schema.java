package io.davit.storage.postgresql;

import io.davit.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Objects;

/** Creates the store's tables and routines, and verifies their format. */
public final class Schema {

    private static final int FORMAT = 1;

    /** Unlike {@code to_regclass}, these queries do not use the session's cache of the catalog. */
    private static final String HAS_PARTS = """
            SELECT EXISTS (SELECT FROM pg_tables WHERE tablename IN ('store_state', 'store_versions') AND schemaname = ?)
              OR EXISTS (SELECT FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace WHERE proname = 'store_advance' AND nspname = ?)""";

    /** A restore creates the indexes after it has loaded all rows. */
    private static final String HAS_INDEXES = """
            SELECT count(*) >= 3 FROM pg_index JOIN pg_class t ON t.oid = indrelid JOIN pg_namespace n ON n.oid = relnamespace
            WHERE indisvalid AND relname IN ('store_state', 'store_versions') AND nspname = ?""";

    /** A restore of only the data loads each table at once. */
    private static final String HAS_ROWS = """
            SELECT EXISTS (SELECT FROM "davit".store_state
              WHERE greatest(compacted, 1) <= (SELECT max(revision) FROM "davit".store_versions))""";

    private static final String RUNNING_RESTORES =
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'pg_restore'";

    private Schema() {}

    /** Returns the SQL statements that create a store, for a migration tool such as Flyway. */
    public static String ddl(String schema) {
        requireValidName(schema);
        try (InputStream sql = Objects.requireNonNull(Schema.class.getResourceAsStream("schema.sql"))) {
            return qualify(new String(sql.readAllBytes(), StandardCharsets.UTF_8), schema);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All SQL is written for the default schema. */
    static String qualify(String sql, String schema) {
        return sql.replace("\"davit\"", '"' + schema + '"');
    }

    static void requireValidName(String schema) {
        if (!schema.matches("[a-z_][a-z0-9_]{0,59}")) {
            throw new StoreException(
                    "the name of the schema must have up to 60 lowercase letters, digits and underscores, but is \"%s\""
                            .formatted(schema));
        }
    }

    static String describe(String schema, JdbcUrl url) {
        return "the schema " + schema + " of " + url;
    }

    static void createOrVerify(Session session, JdbcUrl url) throws SQLException {
        if (holds(session, "SELECT current_setting('transaction_read_only')::boolean")) {
            throw new StoreException(url + " is a standby or otherwise read-only: connect to the primary");
        }
        if (!hasParts(session)) {
            create(session);
        }
        requireComplete(session);
        int format = session.queryOne("SELECT format FROM \"davit\".store_state", row -> row.getInt(1));
        if (format != FORMAT) {
            throw new StoreException("%s has format %d, but this release reads only format %d: upgrade Davit"
                    .formatted(describe(session.schema(), url), format, FORMAT));
        }
    }

    /** A schema that is being restored would pass for an empty store. */
    static void requireComplete(Session session) throws SQLException {
        if (!holds(session, HAS_INDEXES, session.schema()) || !holds(session, HAS_ROWS)) {
            throw new SQLException(
                    "it lacks rows or indexes: wait until its restore has finished, or repeat the restore",
                    FailureKind.NO_DATA_FOUND);
        }
    }

    private static void create(Session session) throws SQLException {
        if (session.probe(RUNNING_RESTORES) > 0) {
            throw new SQLException("pg_restore is running, and may be about to create it", FailureKind.NO_DATA_FOUND);
        }
        try {
            session.execute("DO $ddl$ BEGIN " + ddl(session.schema()) + " END $ddl$");
        } catch (SQLException e) {
            if (!hasParts(session)) { // otherwise another server was faster
                throw e;
            }
        }
    }

    private static boolean hasParts(Session session) throws SQLException {
        return holds(session, HAS_PARTS, session.schema(), session.schema());
    }

    private static boolean holds(Session session, String query, Object... parameters) throws SQLException {
        return session.queryOne(query, row -> row.getBoolean(1), parameters);
    }
}
