package io.davit.starter;

import static io.davit.storage.postgresql.LocalPostgresql.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.davit.await.Await;
import io.davit.storage.Outcome;
import io.davit.storage.Store;
import io.davit.storage.postgresql.LocalPostgresql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

@Tag("e2e")
class DataSourceConnectionsTest {

    private static LocalPostgresql postgresql;

    private final ApplicationContextRunner runner = new ApplicationContextRunner();

    /** Like the drivers of OpenTelemetry, P6Spy and AWS. */
    public static final class WrappingDriver extends org.postgresql.Driver {
        @Override
        public Connection connect(String url, Properties properties) throws SQLException {
            return super.connect(url.replace("jdbc:wrapper:", "jdbc:"), properties);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        postgresql = LocalPostgresql.start();
    }

    @AfterAll
    static void stop() throws IOException {
        postgresql.close();
    }

    @Test
    void followsARotatedPassword() {
        postgresql.sql("CREATE USER rotating PASSWORD 'first' IN ROLE shop");
        runner.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                .withPropertyValues(
                        "spring.datasource.url=" + url(),
                        "spring.datasource.username=rotating",
                        "spring.datasource.password=first")
                .run(context -> withStore(context, store -> {
                    postgresql.sql("ALTER USER rotating PASSWORD 'second'");
                    context.getBean(HikariDataSource.class)
                            .getHikariConfigMXBean()
                            .setPassword("second");
                    postgresql.sql(
                            "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity WHERE usename = 'rotating'");

                    Await.atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> assertWrites(store));
                }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void usesAWrappingDriverAndHikariCpsProperties(boolean hasDataSource) {
        (hasDataSource ? runner.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class)) : runner)
                .withPropertyValues(
                        "spring.datasource.url=" + url().replace("jdbc:", "jdbc:wrapper:"),
                        "spring.datasource.driver-class-name=" + WrappingDriver.class.getName(),
                        "spring.datasource.username=nobody",
                        "spring.datasource.hikari.username=shop",
                        "spring.datasource.hikari.password=" + PASSWORD)
                .run(context -> withStore(context, DataSourceConnectionsTest::assertWrites));
    }

    static Stream<Named<DataSource>> dataSources() {
        HikariDataSource withProvider = new HikariDataSource();
        withProvider.setJdbcUrl(url());
        withProvider.setCredentialsProvider(() -> Credentials.of("shop", PASSWORD));
        HikariDataSource byClassName = new HikariDataSource();
        byClassName.setDataSourceClassName(PGSimpleDataSource.class.getName());
        byClassName.addDataSourceProperty("url", postgresql.url());
        return Stream.concat(
                Stream.of(
                                BasicDataSource.class,
                                org.apache.tomcat.jdbc.pool.DataSource.class,
                                PGSimpleDataSource.class,
                                DriverManagerDataSource.class,
                                SimpleDriverDataSource.class)
                        .map(type -> Named.of(type.getName(), build(type))),
                Stream.of(
                        Named.of("a provider of credentials", withProvider),
                        Named.of("dataSourceClassName", byClassName),
                        Named.of("a proxy", new LazyConnectionDataSourceProxy(build(HikariDataSource.class)))));
    }

    /** A connection from the application's pool would have the driver's default name. */
    @ParameterizedTest
    @MethodSource("dataSources")
    void connectsLikeTheApplicationsBeanButOutsideItsPool(DataSource bean) {
        runner.withBean(DataSource.class, () -> bean)
                .run(context -> withStore(context, store -> {
                    assertWrites(store);
                    Await.atMost(Duration.ofSeconds(30))
                            .until(
                                    () -> postgresql.sql(
                                            "SELECT DISTINCT application_name FROM pg_stat_activity WHERE usename = 'shop'"),
                                    "davit-store"::equals);
                }));
    }

    @Test
    void asksADataSourceOfAnUnknownTypeForItsConnections() {
        runner.withBean(DataSource.class, () -> new DelegatingDataSource(build(PGSimpleDataSource.class)))
                .run(context -> withStore(context, DataSourceConnectionsTest::assertWrites));
    }

    @Test
    void doesNotChooseBetweenTwoDatabases() {
        runner.withBean(DataSource.class, () -> build(HikariDataSource.class))
                .withPropertyValues("spring.datasource.url=" + url() + "2?password=" + PASSWORD)
                .run(context -> assertThatThrownBy(() -> withStore(context, store -> {}))
                        .hasMessageContainingAll("/shop2", "DataSource")
                        .hasMessageNotContaining(PASSWORD));
    }

    private static DataSource build(Class<? extends DataSource> type) {
        return DataSourceBuilder.create()
                .type(type)
                .url(url())
                .username("shop")
                .password(PASSWORD)
                .build();
    }

    private static String url() {
        return "jdbc:postgresql://127.0.0.1:" + postgresql.port() + "/shop";
    }

    private static void withStore(ApplicationContext context, Consumer<Store> test) {
        String schema = "store_" + UUID.randomUUID().toString().replace("-", "");
        DavitServerProperties.Postgresql properties = new Binder(
                        new MapConfigurationPropertySource(Map.of("postgresql.schema", schema)))
                .bindOrCreate("postgresql", DavitServerProperties.Postgresql.class);
        try (Store store = PostgresqlStores.open(properties, context)) {
            test.accept(store);
        }
    }

    private static void assertWrites(Store store) {
        assertThat(store.compareAndSet("/" + UUID.randomUUID(), 0, new byte[1])).isInstanceOf(Outcome.Committed.class);
    }
}
