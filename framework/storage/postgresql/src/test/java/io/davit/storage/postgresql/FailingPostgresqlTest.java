package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.port.TcpProxy;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import io.davit.storage.etcd.RandomWorkload;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;

/** Failures of PostgreSQL, as clients observe them. */
@Tag("e2e")
@Timeout(300)
class FailingPostgresqlTest {

    private LocalPostgresql primary;

    @BeforeEach
    void start() throws IOException {
        primary = LocalPostgresql.start();
    }

    @AfterEach
    void stop() throws IOException {
        primary.close();
    }

    @Test
    void losesNoWritesThroughCrashesPartitionsAndThePromotionOfASynchronousStandby() throws Exception {
        try (LocalPostgresql standby = primary.baseBackup("--write-recovery-conf");
                TcpProxy relay = TcpProxy.start(primary.port());
                PostgresqlStore one = open(LocalPostgresql.url(relay.port(), standby.port()));
                PostgresqlStore other = open(LocalPostgresql.url(primary.port(), standby.port()));
                RandomWorkload workload = new RandomWorkload(one, other)) {
            for (int i = 0; i < 2; i++) {
                workload.awaitMoreWrites();
                primary.kill();
                primary.restart();
                workload.awaitMoreWrites();
                relay.blockTraffic();
                workload.awaitMoreWrites(); // the server that hangs does not block the other
                relay.resetAndUnblockTraffic();
            }
            primary.signal("STOP");
            Await.atMost(Duration.ofSeconds(30)).until(other::isDisconnected);
            primary.signal("CONT");

            standby.restart();
            requireSynchronousStandby();
            Await.atMost(Duration.ofMinutes(1))
                    .until(() -> primary.sql("SELECT sync_state FROM pg_stat_replication"), "sync"::equals);
            workload.awaitMoreWrites();
            primary.kill();
            relay.close();
            standby.promote();
            workload.awaitMoreWrites();

            workload.stopAndVerify();
        }
    }

    @Test
    void aCommitThatNoStandbyConfirmsHasAnUnknownOutcome() {
        try (PostgresqlStore store = open(primary.url())) {
            requireSynchronousStandby();

            assertThat(outcomeOfInterruptedCommit(store, "/a", "pg_cancel_backend"))
                    .isInstanceOf(UnknownOutcomeException.class);
            assertThat(outcomeOfInterruptedCommit(store, "/b", "pg_terminate_backend"))
                    .isInstanceOf(UnknownOutcomeException.class);
        }
    }

    private Object outcomeOfInterruptedCommit(PostgresqlStore store, String key, String function) {
        CompletableFuture<Object> outcome = CompletableFuture.supplyAsync(
                        () -> store.compareAndSet(key, 0, new byte[1]), Thread::startVirtualThread)
                .handle((result, failure) -> failure == null ? result : failure.getCause());
        Await.atMost(Duration.ofSeconds(30))
                .until(
                        () -> primary.sql("SELECT " + function
                                + "(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE 'CALL%'"),
                        "t"::equals);
        return outcome.join();
    }

    @Test
    void rejectsWritesWhileTheDatabaseIsDown() throws IOException {
        try (PostgresqlStore store = open(primary.url())) {
            primary.kill();
            Await.atMost(Duration.ofSeconds(30)).until(store::isDisconnected);

            assertThatThrownBy(() -> put(store, "/a")).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(() -> store.get("/a")).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(() -> open(primary.url())).isInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void failsWhenMissedRevisionsAreCompacted() throws Exception {
        try (TcpProxy relay = TcpProxy.start(primary.port());
                PostgresqlStore store = open(LocalPostgresql.url(relay.port()));
                PostgresqlStore other = open(primary.url())) {
            CompletableFuture<StoreException> loss = lossOf(store);
            relay.blockTraffic();
            put(other, "/a");
            other.compact(put(other, "/b"));
            relay.resetAndUnblockTraffic();

            assertThat(loss.get(1, TimeUnit.MINUTES)).hasMessageContaining("compacted");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"&socketTimeout=3", "&options=-c%20statement_timeout=3s%20-c%20client_min_messages=error"})
    void showsNoCommitUntilTheStandbyHasItAndLeavesNoStatementBehind(String timeout) throws IOException {
        try (PostgresqlStore store = open(primary.url() + timeout);
                PostgresqlStore other = open(primary.url() + timeout);
                LocalPostgresql standby = primary.baseBackup("--write-recovery-conf")) {
            RecordingWatchListener watch = new RecordingWatchListener();
            other.watch("", other.revision(), watch);
            requireSynchronousStandby();

            assertThatThrownBy(() -> put(store, "/a")).isInstanceOf(UnknownOutcomeException.class);
            Await.atMost(Duration.ofSeconds(30))
                    .until(
                            () -> primary.sql("SELECT count(*) FROM davit.store_versions WHERE key = '/a'"),
                            "1"::equals);
            assertThat(store.isWritable()).isFalse();
            assertThatThrownBy(() -> put(store, "/a")).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(() -> other.list("", null, 0, 0)).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(other::catchUp).isInstanceOf(UnavailableException.class);
            assertThat(watch.changes()).isEmpty();
            // One for each server's watch
            Await.atMost(Duration.ofSeconds(30))
                    .until(
                            () -> primary.sql(
                                    "SELECT count(*) <= 2 FROM pg_stat_activity WHERE wait_event = 'SyncRep'"),
                            "t"::equals);

            standby.restart();
            assertThat(watch.awaitChanges(1)).hasSize(1);
            put(store, "/b");
            assertThat(store.isWritable()).isTrue();
        }
    }

    /** The value exceeds the buffers of both sockets, so the client blocks while it sends. */
    @ParameterizedTest
    @ValueSource(strings = {"disable", "require"})
    void abortsAWriteWhoseConnectionFallsSilent(String sslMode) throws Exception {
        primary.enableTls();
        try (TcpProxy relay = TcpProxy.start(primary.port())) {
            AtomicInteger port = new AtomicInteger(relay.port());
            ConnectionFactory connections = new ConnectionFactory() {
                @Override
                public JdbcUrl url() {
                    return new JdbcUrl(LocalPostgresql.url(port.get()) + "&socketTimeout=3&sslmode=" + sslMode);
                }

                @Override
                public Connection connect(JdbcUrl url) throws SQLException {
                    return url.connect(new Driver(), Map.of());
                }
            };
            try (Database database = Database.open(connections, "davit")) {
                CompletableFuture<Thread> sender = new CompletableFuture<>();
                assertThatThrownBy(() -> database.callReserved(session -> {
                            sender.complete(Thread.currentThread());
                            relay.blockTraffic();
                            port.set(primary.port());
                            return session.queryOne(
                                    "SELECT length(?::bytea)", row -> true, (Object) new byte[64 << 20]);
                        }))
                        .isInstanceOf(SQLTimeoutException.class);

                assertThat(sender.join().join(Duration.ofSeconds(30))).isTrue();
                Await.atMost(Duration.ofMinutes(1))
                        .ignoreExceptions()
                        .until(() -> database.call(session -> session.queryOne("SELECT", row -> true)));
            }
        }
    }

    private void requireSynchronousStandby() {
        primary.sql("ALTER SYSTEM SET synchronous_standby_names = '*'");
        primary.sql("SELECT pg_reload_conf()");
        Await.atMost(Duration.ofSeconds(30)).until(() -> primary.sql("SHOW synchronous_standby_names"), "*"::equals);
    }

    private static CompletableFuture<StoreException> lossOf(PostgresqlStore store) {
        CompletableFuture<StoreException> loss = new CompletableFuture<>();
        store.whenLost(loss::complete);
        return loss;
    }

    private static long put(PostgresqlStore store, String key) {
        return ((Outcome.Committed) store.compareAndSet(key, 0, new byte[1])).revision();
    }

    private static PostgresqlStore open(String url) {
        return PostgresqlStore.open(new PostgresqlOptions(url, Map.of(), "davit"));
    }
}
