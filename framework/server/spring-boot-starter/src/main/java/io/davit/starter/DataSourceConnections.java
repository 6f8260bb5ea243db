package io.davit.starter;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.PropertyElf;
import io.davit.storage.postgresql.ConnectionFactory;
import io.davit.storage.postgresql.JdbcUrl;
import io.davit.storage.postgresql.PostgresqlOptions;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.util.ClassUtils;

/**
 * Opens each connection as the application's {@link DataSource} would at that moment, such as with a rotated password, but
 * outside its pool. Only a {@code DataSource} of an unknown type is asked for the connection itself.
 */
final class DataSourceConnections implements ConnectionFactory {

    private static final String HIKARI_CALLS_GETTERS = "com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride";

    /** The types whose getters describe their connections. A subclass may compute its password in another way. */
    private static final Set<String> TYPES_WITH_GETTERS = Set.of(
            "org.apache.commons.dbcp2.BasicDataSource",
            "org.apache.tomcat.jdbc.pool.DataSource",
            "org.postgresql.ds.PGSimpleDataSource",
            "org.springframework.jdbc.datasource.DriverManagerDataSource",
            "org.springframework.jdbc.datasource.SimpleDriverDataSource");

    private static final Credentials NO_CREDENTIALS = Credentials.of(null, null);

    private interface Opener {
        Connection open(JdbcUrl host, Credentials credentials) throws SQLException;
    }

    /** @param url null if only a connection tells it */
    private record Route(@Nullable String url, Opener opener) {}

    private final DataSource source;
    private final @Nullable ClassLoader classLoader;
    private volatile String reportedUrl = "the application's database";

    DataSourceConnections(DataSource source, @Nullable ClassLoader classLoader) {
        this.source = source;
        this.classLoader = classLoader;
    }

    @Override
    public JdbcUrl url() {
        return new JdbcUrl(Objects.requireNonNullElse(routeOf(source).url(), reportedUrl));
    }

    @Override
    public Connection connect(JdbcUrl url) throws SQLException {
        return routeOf(source).opener().open(url, NO_CREDENTIALS);
    }

    private Route routeOf(DataSource wrapper) {
        HikariDataSource pool = findPool(wrapper);
        if (pool != null && pool.getDataSourceJNDI() == null) {
            Route route = routeBehind(pool);
            return new Route(
                    route.url(), (host, none) -> initialize(route.opener().open(host, credentialsOf(pool)), pool));
        }
        return TYPES_WITH_GETTERS.contains(wrapper.getClass().getName())
                ? throughGetters(new BeanWrapperImpl(wrapper))
                : throughDataSource(wrapper);
    }

    /** Tomcat's pool shows its password only in its {@code poolProperties}. */
    private Route throughGetters(BeanWrapper bean) {
        return throughDriver(
                read(bean, String.class, "url"),
                read(bean, Driver.class, "driver") instanceof Driver driver
                        ? driver.getClass().getName()
                        : read(bean, String.class, "driverClassName"),
                Objects.requireNonNullElse(
                        read(bean, Properties.class, "dbProperties", "connectionProperties"), Map.of()),
                Credentials.of(
                        read(bean, String.class, "username", "user"),
                        read(bean, String.class, "poolProperties.password", "password")));
    }

    /** Returns the first of these properties that the bean has. */
    private static <T> @Nullable T read(BeanWrapper bean, Class<T> type, String... names) {
        return Stream.of(names)
                .filter(bean::isReadableProperty)
                .findFirst()
                .map(bean::getPropertyValue)
                .filter(type::isInstance)
                .map(type::cast)
                .orElse(null);
    }

    /** The order of precedence is HikariCP's. */
    private Route routeBehind(HikariConfig pool) {
        if (pool.getDataSource() != null) {
            return routeOf(pool.getDataSource());
        }
        if (pool.getDataSourceClassName() != null) {
            DataSource created = instantiate(pool.getDataSourceClassName(), DataSource.class);
            PropertyElf.setTargetFromProperties(created, pool.getDataSourceProperties());
            return routeOf(created);
        }
        return throughDriver(
                pool.getJdbcUrl(), pool.getDriverClassName(), pool.getDataSourceProperties(), NO_CREDENTIALS);
    }

    private static Credentials credentialsOf(HikariConfig pool) {
        if (pool.getCredentialsProvider() != null) {
            return pool.getCredentialsProvider().getCredentials();
        }
        return Boolean.getBoolean(HIKARI_CALLS_GETTERS)
                ? Credentials.of(pool.getUsername(), pool.getPassword())
                : pool.getCredentials();
    }

    /** The statement may select the role that owns the schema. */
    private static Connection initialize(Connection connection, HikariConfig pool) throws SQLException {
        if (pool.getConnectionInitSql() != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(pool.getConnectionInitSql());
            } catch (SQLException e) {
                connection.close();
                throw e;
            }
        }
        return connection;
    }

    private Route throughDriver(
            @Nullable String url, @Nullable String driverClass, Map<?, ?> properties, Credentials own) {
        return new Route(url, (host, ofPool) -> {
            Map<Object, Object> all = new HashMap<>(properties);
            for (Credentials credentials : List.of(own, ofPool)) {
                all.compute("user", (name, before) -> orElse(credentials.getUsername(), before));
                all.compute("password", (name, before) -> orElse(credentials.getPassword(), before));
            }
            return host.connect(findDriver(driverClass, host), all);
        });
    }

    private static @Nullable Object orElse(@Nullable Object value, @Nullable Object fallback) {
        return value == null ? fallback : value;
    }

    private Driver findDriver(@Nullable String className, JdbcUrl url) throws SQLException {
        if (className != null) {
            return instantiate(className, Driver.class);
        }
        return url.text().startsWith(PostgresqlOptions.URL_PREFIX)
                ? instantiate("org.postgresql.Driver", Driver.class)
                : DriverManager.getDriver(url.text());
    }

    private Route throughDataSource(DataSource unknown) {
        return new Route(null, (host, credentials) -> {
            Connection connection = credentials.getUsername() == null
                    ? unknown.getConnection()
                    : unknown.getConnection(credentials.getUsername(), credentials.getPassword());
            reportedUrl = Objects.requireNonNullElse(connection.getMetaData().getURL(), reportedUrl);
            return connection;
        });
    }

    private <T> T instantiate(String className, Class<T> type) {
        return BeanUtils.instantiateClass(ClassUtils.resolveClassName(className, classLoader), type);
    }

    private static @Nullable HikariDataSource findPool(DataSource wrapper) {
        try {
            return wrapper.isWrapperFor(HikariDataSource.class) ? wrapper.unwrap(HikariDataSource.class) : null;
        } catch (SQLException | UnsupportedOperationException e) {
            return null;
        }
    }
}
