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

    static void createOrVerify(Session session, PostgresqlOptions options) throws SQLException {
        if (session.queryOne("SELECT current_setting('transaction_read_only')::boolean", row -> row.getBoolean(1))) {
            throw new StoreException(
                    options.address() + " is a standby or otherwise read-only: connect to the primary");
        }
        if (!exists(session)) {
            try {
                session.execute("DO $ddl$ BEGIN " + ddl(options.schema()) + " END $ddl$");
            } catch (SQLException e) {
                if (!exists(session)) { // otherwise another server was faster
                    throw e;
                }
            }
        }
        int format = session.queryOne("SELECT format FROM \"davit\".store_state", row -> row.getInt(1));
        if (format != FORMAT) {
            throw new StoreException("%s has format %d, but this release reads only format %d: upgrade Davit"
                    .formatted(options, format, FORMAT));
        }
    }

    /** Unlike {@code to_regclass}, a query does not use the session's cache of the catalog. */
    private static boolean exists(Session session) throws SQLException {
        return session.queryOne(
                "SELECT EXISTS (SELECT FROM pg_tables WHERE tablename = 'store_state' AND schemaname = trim('\"davit\"', '\"'))",
                row -> row.getBoolean(1));
    }
}
