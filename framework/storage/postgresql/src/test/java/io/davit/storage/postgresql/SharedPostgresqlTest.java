package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.storage.Entry;
import io.davit.storage.InvalidKeyException;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.UnavailableException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several servers use a database that belongs to an application. */
@Tag("e2e")
class SharedPostgresqlTest {

    private static LocalPostgresql postgresql;

    @BeforeAll
    static void start() throws IOException {
        postgresql = LocalPostgresql.start();
    }

    @AfterAll
    static void stop() throws IOException {
        postgresql.close();
    }

    @Test
    void serversCreateTheSchemaAtTheSameMoment() throws Exception {
        Callable<Outcome> server = () -> {
            try (PostgresqlStore store = open("together")) {
                return store.compareAndSet("/a", 0, new byte[1]);
            }
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(6)) {
            assertThat(threads.invokeAll(Collections.nCopies(6, server)))
                    .extracting(Future::resultNow)
                    .filteredOn(Outcome.Committed.class::isInstance)
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void publishesTheWritesOfOtherServers(boolean pooled) throws IOException {
        String url = pooled ? LocalPostgresql.url(postgresql.startPgBouncer()) : postgresql.url();
        PostgresqlOptions options = new PostgresqlOptions(url, Map.of(), "pooled_" + pooled);
        try (PostgresqlStore one = PostgresqlStore.open(options);
                PostgresqlStore other = PostgresqlStore.open(options)) {
            RecordingWatchListener watch = new RecordingWatchListener();
            other.watch("", other.revision(), watch);

            one.compareAndSet("/a", 0, new byte[1]);
            assertThat(watch.awaitChanges(1)).hasSize(1);

            one.compareAndSet("/b", 0, new byte[1]);
            other.catchUp();
            assertThat(watch.changes()).hasSize(2);
        }
    }

    @Test
    void usesASchemaThatAMigrationToolHasCreatedWithoutOwningIt() {
        postgresql.sql(Schema.ddl("migrated") + """
                GRANT USAGE ON SCHEMA migrated TO shop;
                GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA migrated TO shop;""");

        try (PostgresqlStore store = open("migrated")) {
            store.compareAndSet("/a", 0, new byte[1]);
            store.compact(store.revision());

            assertThat(store.get("/a")).isPresent();
        }
    }

    @Test
    void compactionKeepsTheTableBounded() throws Exception {
        try (PostgresqlStore one = open("bounded");
                PostgresqlStore other = open("bounded")) {
            one.compareAndSet("/kept", 0, new byte[1]);
            for (int i = 0; i < 400; i++) {
                String key = "/" + i;
                one.compareAndSet(key, 0, new byte[1]);
                one.compareAndSet(key, one.revision(), new byte[2]);
                one.compareAndSet(key, one.revision(), null);
            }
            other.catchUp();
            try (AutoCloseable first = one.compactKeeping(Duration.ofSeconds(1));
                    AutoCloseable second = other.compactKeeping(Duration.ofSeconds(1))) {
                // The live key, and the last two writes
                Await.atMost(Duration.ofSeconds(30))
                        .until(
                                () -> postgresql.sql("SELECT count(*) FROM bounded.store_versions WHERE revision > 0"),
                                "3"::equals);
            }

            assertThat(other.list("", null, 0, other.revision()).entries())
                    .extracting(Entry::key)
                    .containsExactly("/kept");
        }
    }

    /** The second sweep waits for the first one, and then finds its row changed. */
    @Test
    void compactsBesideAnotherServerIfTransactionsAreSerializable() throws Exception {
        String url = postgresql.url() + "&options=-c%20default_transaction_isolation=serializable";
        try (PostgresqlStore store = PostgresqlStore.open(new PostgresqlOptions(url, Map.of(), "serial"));
                Connection other = DriverManager.getConnection(url);
                Statement sweep = other.createStatement()) {
            store.compareAndSet("/a", 0, new byte[1]);
            other.setAutoCommit(false);
            sweep.execute("UPDATE serial.store_state SET swept = 1");
            CompletableFuture<Void> compaction =
                    CompletableFuture.runAsync(() -> store.compact(2), Thread::startVirtualThread);
            Await.atMost(Duration.ofSeconds(30))
                    .until(() -> postgresql.sql("SELECT count(*) FROM pg_locks WHERE NOT granted"), "1"::equals);
            other.commit();

            compaction.get();
            assertThat(store.compactedRevision()).isEqualTo(2);
        }
    }

    @Test
    void fetchesLargeValuesInSmallParts() {
        PostgresqlOptions options = new PostgresqlOptions(postgresql.url(), Map.of(), "large");
        AtomicInteger fetches = new AtomicInteger();
        ConnectionFactory counting = new ConnectionFactory() {
            @Override
            public JdbcUrl url() {
                return options.connections().url();
            }

            @Override
            public Connection connect(JdbcUrl url) throws SQLException {
                Connection connection = options.connections().connect(url);
                return (Connection) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                            if (method.getName().equals("prepareStatement")
                                    && arguments[0].toString().contains("DISTINCT ON")) {
                                fetches.incrementAndGet();
                            }
                            return method.invoke(connection, arguments);
                        });
            }
        };
        List<String> keys = IntStream.range(10, 22).mapToObj(i -> "/" + i).toList();
        try (PostgresqlStore store = PostgresqlStore.open(counting, "large")) {
            keys.forEach(key -> store.compareAndSet(key, 0, new byte[Page.MAX_BYTES / 4]));

            assertThat(store.scan("/", Entry::key).items()).isEqualTo(keys);
            assertThat(fetches).hasValue(3);
            Page page = store.list("/", null, 500, store.revision());
            assertThat(page.entries()).hasSize(4);
            assertThat(page.remaining()).isEqualTo(8);
        }
    }

    @Test
    void retainsRecentHistory() throws Exception {
        try (PostgresqlStore store = open("recent")) {
            for (String key : List.of("/a", "/b", "/c", "/d")) {
                store.compareAndSet(key, 0, new byte[1]);
            }
            postgresql.sql("UPDATE recent.store_versions SET written_at = 0 WHERE revision <= 3");

            try (AutoCloseable compaction = store.compactKeeping(Duration.ofSeconds(20))) {
                Await.atMost(Duration.ofSeconds(15)).until(() -> store.compactedRevision() > 0);
            }

            assertThat(store.compactedRevision()).isEqualTo(2);
        }
    }

    @Test
    void rejectsAKeyThatIsTooLongForTheIndex() {
        try (PostgresqlStore store = open("long_keys")) {
            assertThatThrownBy(() -> store.compareAndSet("/a".repeat(2000), 0, new byte[1]))
                    .isInstanceOf(InvalidKeyException.class)
                    .hasMessageContaining("shorter name");
        }
    }

    @Test
    void createsNoSchemaWhilePgRestoreIsConnected() throws SQLException {
        try (Connection restore = DriverManager.getConnection(postgresql.url() + "&ApplicationName=pg_restore")) {
            assertThatThrownBy(() -> open("awaited"))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("pg_restore");
        }
        Await.atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .untilAsserted(() -> open("awaited").close());
    }

    @Test
    void rejectsANewerFormat() {
        open("newer").close();
        postgresql.sql("UPDATE newer.store_state SET format = 2");

        assertThatThrownBy(() -> open("newer")).hasMessageContainingAll("format 2", "upgrade Davit");
    }

    @Test
    void rejectsWrongCredentialsWithoutRetryingOrShowingThem() {
        assertThatThrownBy(() -> PostgresqlStore.open(new PostgresqlOptions(postgresql.url() + "2", Map.of(), "davit")))
                .isNotInstanceOf(UnavailableException.class)
                .hasMessageContainingAll("password authentication failed", ":" + postgresql.port() + "/shop")
                .hasMessageNotContaining(LocalPostgresql.PASSWORD);
    }

    @Test
    void rejectsAStandby() throws IOException {
        try (LocalPostgresql standby = postgresql.baseBackup("--write-recovery-conf")) {
            standby.restart();

            assertThatThrownBy(() -> PostgresqlStore.open(new PostgresqlOptions(standby.url(), Map.of(), "davit")))
                    .isNotInstanceOf(UnavailableException.class)
                    .hasMessageContaining("connect to the primary")
                    .hasMessageNotContaining(LocalPostgresql.PASSWORD);
        }
    }

    private static PostgresqlStore open(String schema) {
        return PostgresqlStore.open(new PostgresqlOptions(postgresql.url(), Map.of(), schema));
    }
}
