package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import io.davit.storage.etcd.RandomWorkload;
import io.davit.storage.etcd.TcpProxy;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Failures and restores of PostgreSQL, as clients observe them. */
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
                TcpProxy relay = relayTo(primary);
                PostgresqlStore one = open(LocalPostgresql.url(relay.url().getPort(), standby.port()));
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
            Await.atMost(Duration.ofSeconds(30))
                    .until(() -> primary.sql("SHOW synchronous_standby_names"), "*"::equals);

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
                        () -> primary.sql(
                                "SELECT " + function + "(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"),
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
        try (TcpProxy relay = relayTo(primary);
                PostgresqlStore store = open(LocalPostgresql.url(relay.url().getPort()));
                PostgresqlStore other = open(primary.url())) {
            CompletableFuture<StoreException> loss = lossOf(store);
            relay.blockTraffic();
            put(other, "/a");
            other.compact(put(other, "/b"));
            relay.resetAndUnblockTraffic();

            assertThat(loss.get(1, TimeUnit.MINUTES)).hasMessageContaining("compacted");
        }
    }

    @Test
    void usesNoRevisionTwiceWhenADumpIsLoadedTwice() {
        long seen;
        try (PostgresqlStore store = open(primary.url())) {
            put(store, "/kept");
            primary.dump("dump.sql");
            seen = put(store, "/lost");
        }
        for (int restore = 0; restore < 2; restore++) {
            primary.loadDump("dump.sql");
            seen = assertContinuesAbove(seen, primary.url());
        }
    }

    @Test
    void usesNoRevisionTwiceAfterAnAsynchronousFailover() throws IOException {
        try (PostgresqlStore store = open(primary.url())) {
            put(store, "/kept");
        }
        try (LocalPostgresql standby = primary.baseBackup("--write-recovery-conf")) {
            long seen;
            try (PostgresqlStore store = open(primary.url())) {
                seen = put(store, "/lost");
            }
            primary.kill();
            standby.restart();
            standby.promote();

            assertContinuesAbove(seen, standby.url());
        }
    }

    /** A copy of the files has the same identity, and another server has already reused the revision. */
    @Test
    void aRunningServerNoticesARestoreOfTheDisk() throws Exception {
        try (PostgresqlStore running = open(primary.url())) {
            put(running, "/kept");
            try (LocalPostgresql disk = primary.baseBackup()) {
                long seen = put(running, "/lost");
                RecordingWatchListener watch = new RecordingWatchListener();
                running.watch("", seen, watch);
                CompletableFuture<StoreException> loss = lossOf(running);
                disk.restart();
                try (PostgresqlStore unaware = open(disk.url())) {
                    assertThat(put(unaware, "/other")).isEqualTo(seen);
                    unaware.compareAndSet("/other", seen, null);
                }
                disk.kill();
                primary.kill();
                disk.restartOn(primary.port());

                assertThatThrownBy(() -> put(running, "/late")).isInstanceOf(StoreException.class);
                assertThat(loss.get(1, TimeUnit.MINUTES)).hasMessageContaining("gone back in time");
                assertThat(watch.changes()).isEmpty();
                assertContinuesAbove(seen, primary.url());
            }
        }
    }

    @Test
    void oneCommandAdvancesTheRevisionAfterARestoreThatNoServerNotices() throws IOException {
        try (PostgresqlStore store = open(primary.url())) {
            put(store, "/kept");
        }
        try (LocalPostgresql disk = primary.baseBackup();
                PostgresqlStore store = open(primary.url())) {
            long seen = put(store, "/lost");
            disk.restart();

            disk.sql("CALL davit.store_advance()");

            assertContinuesAbove(seen, disk.url());
        }
    }

    /** Returns the revision of a new write. */
    private static long assertContinuesAbove(long seen, String url) {
        try (PostgresqlStore store = open(url)) {
            assertThat(store.list("", null, 0, 0).entries())
                    .extracting(Entry::key)
                    .containsExactly("/kept");
            assertThat(store.revision()).isGreaterThan(seen);
            assertThatThrownBy(() -> store.watch("", seen, new RecordingWatchListener()))
                    .isInstanceOf(CompactedException.class);
            return put(store, "/lost");
        }
    }

    private void requireSynchronousStandby() {
        primary.sql("ALTER SYSTEM SET synchronous_standby_names = '*'");
        primary.sql("SELECT pg_reload_conf()");
    }

    private static CompletableFuture<StoreException> lossOf(PostgresqlStore store) {
        CompletableFuture<StoreException> loss = new CompletableFuture<>();
        store.whenLost(loss::complete);
        return loss;
    }

    private static long put(PostgresqlStore store, String key) {
        return ((Outcome.Committed) store.compareAndSet(key, 0, new byte[1])).revision();
    }

    private static TcpProxy relayTo(LocalPostgresql server) {
        return TcpProxy.start(URI.create("tcp://127.0.0.1:" + server.port()));
    }

    private static PostgresqlStore open(String url) {
        return PostgresqlStore.open(new PostgresqlOptions(url, Map.of(), "davit"));
    }
}
