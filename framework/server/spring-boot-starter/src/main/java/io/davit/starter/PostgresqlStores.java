package io.davit.starter;

import io.davit.storage.SharedStore;
import io.davit.storage.Store;
import io.davit.storage.postgresql.PostgresqlOptions;
import io.davit.storage.postgresql.PostgresqlStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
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

    private record Connection(
            @Nullable String url,
            @Nullable String user,
            @Nullable String password) {}

    private PostgresqlStores() {}

    static Store open(DavitServerProperties.Postgresql properties, ApplicationContext context) {
        Environment environment = context.getEnvironment();
        Connection connection = ClassUtils.isPresent(
                        "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails",
                        PostgresqlStores.class.getClassLoader())
                ? ConnectionDetails.find(context)
                : null;
        if (connection == null) {
            connection = new Connection(
                    environment.getProperty("spring.datasource.url"),
                    environment.getProperty("spring.datasource.username"),
                    environment.getProperty("spring.datasource.password"));
        }
        if (connection.url() == null) {
            throw new StartFailure(
                    "davit.server.postgresql.enabled is set, but the application has no database.",
                    "Set spring.datasource.url.",
                    null);
        }
        Map<String, String> driverProperties = new HashMap<>(Binder.get(environment)
                .bind("spring.datasource.hikari.data-source-properties", Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of));
        if (connection.user() != null) {
            driverProperties.put("user", connection.user());
        }
        if (connection.password() != null) {
            driverProperties.put("password", connection.password());
        }
        PostgresqlOptions options = new PostgresqlOptions(connection.url(), driverProperties, properties.schema());
        return SharedStore.openWhenAvailable(
                () -> PostgresqlStore.open(options),
                TIMEOUT,
                reason -> LOG.warn("Waiting up to a minute for PostgreSQL: {}", reason));
    }

    /** Loaded only with Spring Boot's JDBC support. The bean also describes the service of Docker Compose or Testcontainers. */
    private static final class ConnectionDetails {

        static @Nullable Connection find(ApplicationContext context) {
            JdbcConnectionDetails details =
                    context.getBeanProvider(JdbcConnectionDetails.class).getIfUnique();
            return details == null
                    ? null
                    : new Connection(details.getJdbcUrl(), details.getUsername(), details.getPassword());
        }
    }
}
