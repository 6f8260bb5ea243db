package io.davit.storage.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.postgresql.Driver;

/**
 * The location of a store whose settings do not change.
 *
 * @param url a JDBC URL, whose parameters take precedence over the properties
 * @param properties connection properties of the driver, such as {@code user} and {@code password}
 * @param schema the name of the store's schema
 */
public record PostgresqlOptions(String url, Map<String, String> properties, String schema) {

    public static final String DEFAULT_SCHEMA = "davit";
    public static final String URL_PREFIX = "jdbc:postgresql:";

    public PostgresqlOptions {
        properties = Map.copyOf(properties);
        Schema.requireValidName(schema);
        if (!new JdbcUrl(url).text().startsWith(URL_PREFIX)) {
            throw JdbcUrl.malformed();
        }
    }

    ConnectionFactory connections() {
        return new ConnectionFactory() {
            @Override
            public JdbcUrl url() {
                return new JdbcUrl(url);
            }

            @Override
            public Connection connect(JdbcUrl host) throws SQLException {
                return host.connect(new Driver(), properties);
            }
        };
    }

    @Override
    public String toString() {
        return Schema.describe(schema, new JdbcUrl(url));
    }
}
