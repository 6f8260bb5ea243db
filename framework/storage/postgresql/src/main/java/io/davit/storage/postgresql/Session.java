package io.davit.storage.postgresql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Runs statements in the store's schema on one connection. */
record Session(Connection connection, String schema) {

    /** The number of rows that are fetched at a time in a transaction. */
    private static final int FETCH_SIZE = 100;

    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    interface RowHandler {
        void accept(ResultSet row) throws SQLException;
    }

    void execute(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(sql, parameters)) {
            statement.execute();
        }
    }

    <T> T queryOne(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            if (!rows.next()) {
                throw new SQLException("a table of the store is empty");
            }
            return mapper.map(rows);
        }
    }

    void forEachRow(String sql, RowHandler handler, Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                handler.accept(rows);
            }
        }
    }

    PreparedStatement prepare(String sql, Object... parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(Schema.qualify(sql, schema));
        statement.setFetchSize(FETCH_SIZE);
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }
}
