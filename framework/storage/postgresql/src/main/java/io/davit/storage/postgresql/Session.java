package io.davit.storage.postgresql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs statements in the store's schema on one connection. The result of each is fetched at once, so it must be small. */
final class Session {

    /** PostgreSQL only warns if the wait for a synchronous standby is canceled. */
    private static final Set<String> CANCELED_WAIT_STATES = Set.of("01000", "57P01");

    interface Call<T> {
        T run(Session session) throws SQLException;
    }

    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    private interface Results<T> {
        T read(Statement statement) throws SQLException;
    }

    private final Connection connection;
    private final String schema;
    private volatile @Nullable Long waitingSinceNanos;

    Session(Connection connection, String schema) {
        this.connection = connection;
        this.schema = schema;
    }

    Connection connection() {
        return connection;
    }

    String schema() {
        return schema;
    }

    /** Returns for how long the current statement has been waiting for the database. Any thread may call it. */
    Duration waitingTime() {
        Long since = waitingSinceNanos;
        return since == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
    }

    void execute(String sql, Object... parameters) throws SQLException {
        run(sql, parameters, statement -> true);
    }

    /** Passes the result to the mapper, before its first row. */
    <T> T query(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        return run(sql, parameters, statement -> mapper.map(firstResult(statement)));
    }

    <T> T queryOne(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        return run(sql, parameters, statement -> mapper.map(firstRow(statement)));
    }

    /** Returns a number, or 0 if the server rejects the query. Managed services do so with all kinds of errors. */
    long probe(String sql, Object... parameters) throws SQLException {
        try {
            return queryOne(sql, row -> row.getLong(1), parameters);
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            return 0;
        }
    }

    /** Runs a statement that commits by itself. Fails if the commit is visible without the standby's confirmation. */
    <T> T commit(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        return run(sql, parameters, statement -> {
            for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                if (CANCELED_WAIT_STATES.contains(String.valueOf(warning.getSQLState()))) {
                    throw new SQLException(warning.getMessage(), FailureKind.QUERY_CANCELED);
                }
            }
            return mapper.map(firstRow(statement));
        });
    }

    /** Returns a transaction that does not depend on the database's default isolation, and needs one round trip. */
    static String readCommitted(String statements) {
        return "BEGIN ISOLATION LEVEL READ COMMITTED; " + statements + "; COMMIT";
    }

    private <T> T run(String sql, Object[] parameters, Results<T> results) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(Schema.qualify(sql, schema))) {
            statement.setFetchSize(0);
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            waitingSinceNanos = System.nanoTime();
            try {
                statement.execute();
            } finally {
                waitingSinceNanos = null;
            }
            return results.read(statement);
        }
    }

    private static ResultSet firstResult(Statement statement) throws SQLException {
        ResultSet rows = statement.getResultSet();
        while (rows == null && (statement.getMoreResults() || statement.getUpdateCount() != -1)) {
            rows = statement.getResultSet();
        }
        if (rows == null) {
            throw new IllegalArgumentException("the statement is not a query");
        }
        return rows;
    }

    private static ResultSet firstRow(Statement statement) throws SQLException {
        ResultSet rows = firstResult(statement);
        if (!rows.next()) {
            throw new SQLException("a row of the store is missing", FailureKind.NO_DATA_FOUND);
        }
        return rows;
    }
}
