package io.davit.starter;

import com.zaxxer.hikari.HikariDataSource;
import io.davit.storage.SharedStore;
import io.davit.storage.Store;
import io.davit.storage.postgresql.JdbcUrl;
import io.davit.storage.postgresql.PostgresqlStore;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Opens the store in the application's database. Loaded only if it is enabled, because its module is optional. */
final class PostgresqlStores {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresqlStores.class);

    /** The database may be failing over. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private record Details(
            @Nullable String url,
            @Nullable String user,
            @Nullable String password) {}

    private PostgresqlStores() {}

    static Store open(DavitServerProperties.Postgresql properties, ApplicationContext context) {
        Details details = findDetails(context);
        DataSource source = context.getBeanProvider(DataSource.class)
                .getIfUnique(() -> unstartedPool(details, context.getEnvironment()));
        DataSourceConnections connections = new DataSourceConnections(source, context.getClassLoader());
        requireOneDatabase(details, connections.url());
        return SharedStore.openWhenAvailable(
                () -> PostgresqlStore.open(connections, properties.schema()),
                TIMEOUT,
                reason -> LOG.warn("Waiting up to a minute for PostgreSQL: {}", reason));
    }

    private static Details findDetails(ApplicationContext context) {
        Details details = ClassUtils.isPresent(
                        "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails",
                        PostgresqlStores.class.getClassLoader())
                ? ConnectionDetails.find(context)
                : null;
        Environment environment = context.getEnvironment();
        return details != null
                ? details
                : new Details(
                        environment.getProperty("spring.datasource.url"),
                        environment.getProperty("spring.datasource.username"),
                        environment.getProperty("spring.datasource.password"));
    }

    /** Returns the settings that Spring Boot would give the application's pool. */
    private static DataSource unstartedPool(Details details, Environment environment) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(details.url());
        pool.setUsername(details.user());
        pool.setPassword(details.password());
        String driver = environment.getProperty("spring.datasource.driver-class-name");
        if (driver != null) {
            pool.setDriverClassName(driver);
        }
        Binder.get(environment).bind("spring.datasource.hikari", Bindable.ofInstance(pool));
        if (pool.getJdbcUrl() == null) {
            throw new StartFailure(
                    "davit.server.postgresql.enabled is set, but the application has no database.",
                    "Set spring.datasource.url, or declare one primary DataSource.",
                    null);
        }
        return pool;
    }

    /** In the wrong one of two databases, the server would start with an empty store and new keys. */
    private static void requireOneDatabase(Details details, JdbcUrl actual) {
        if (details.url() != null && new JdbcUrl(details.url()).namesAnotherDatabaseThan(actual)) {
            throw new StartFailure(
                    "spring.datasource.url is %s, but the application's DataSource, which has the store, uses %s."
                            .formatted(new JdbcUrl(details.url()), actual),
                    "Remove spring.datasource.url. If the store is in that database, first move it with pg_dump.",
                    null);
        }
    }

    /** Loaded only with Spring Boot's JDBC support. The bean also describes the service of Docker Compose or Testcontainers. */
    private static final class ConnectionDetails {

        static @Nullable Details find(ApplicationContext context) {
            JdbcConnectionDetails details =
                    context.getBeanProvider(JdbcConnectionDetails.class).getIfUnique();
            return details == null
                    ? null
                    : new Details(details.getJdbcUrl(), details.getUsername(), details.getPassword());
        }
    }
}
