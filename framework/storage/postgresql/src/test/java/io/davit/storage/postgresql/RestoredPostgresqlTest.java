package io.davit.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.restore.Lineage;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores, copies and failovers of PostgreSQL, as clients observe them. */
@Tag("e2e")
@Timeout(300)
class RestoredPostgresqlTest {

    private LocalPostgresql primary;

    /** @param revision that of a new write */
    private record Reopened(long revision, String lastRewind, String lastCopy) {}

    @BeforeEach
    void start() throws IOException {
        primary = LocalPostgresql.start();
    }

    @AfterEach
    void stop() throws IOException {
        primary.close();
    }

    @Test
    void usesNoRevisionTwiceWhenADumpIsLoadedTwice() {
        write(primary.url(), "/test/kept");
        primary.dump("dump.sql");
        long seen = write(primary.url(), "/test/lost");

        primary.loadDump("dump.sql");
        Reopened first = assertContinuesAbove(seen, primary.url());
        primary.loadDump("dump.sql");
        Reopened second = assertContinuesAbove(first.revision(), primary.url());

        assertThat(second.lastRewind()).isNotEqualTo(first.lastRewind());
        assertThat(second.lastCopy()).isNotEmpty().isNotEqualTo(first.lastCopy());
    }

    @Test
    void anAsynchronousFailoverRepeatsNoRevisionAndIsNoCopy() throws IOException {
        write(primary.url(), "/test/kept");
        try (LocalPostgresql standby = primary.baseBackup("--write-recovery-conf")) {
            String url = LocalPostgresql.url(primary.port(), standby.port());
            long seen;
            try (PostgresqlStore running = open(url)) {
                CompletableFuture<StoreException> loss = lossOf(running);
                seen = put(running, "/test/lost");
                primary.kill();
                standby.restart();
                standby.promote();

                assertThat(loss.orTimeout(1, TimeUnit.MINUTES).join()).hasMessageContaining("gone back in time");
            }

            assertThat(assertContinuesAbove(seen, url).lastCopy()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredDiskRepeatsNoRevisionAndIsACopyBesideTheOriginal(boolean inPlace) throws IOException {
        write(primary.url(), "/test/kept");
        try (LocalPostgresql disk = primary.baseBackup()) {
            long seen = write(primary.url(), "/test/lost");
            if (inPlace) {
                primary.kill();
            }
            int port = inPlace ? primary.port() : disk.port();
            disk.restartOn(port);

            assertThat(assertContinuesAbove(seen, LocalPostgresql.url(port))
                            .lastCopy()
                            .isEmpty())
                    .isEqualTo(inPlace);
        }
    }

    @Test
    void aRunningServerNoticesARestoreOfTheDisk() throws Exception {
        try (PostgresqlStore running = open(primary.url())) {
            put(running, "/test/kept");
            try (LocalPostgresql disk = primary.baseBackup()) {
                long seen = put(running, "/test/lost");
                RecordingWatchListener watch = new RecordingWatchListener();
                running.watch("", seen, watch);
                CompletableFuture<StoreException> loss = lossOf(running);
                primary.kill();
                disk.restartOn(primary.port());

                assertThatThrownBy(() -> put(running, "/test/late")).isInstanceOf(StoreException.class);
                assertThat(loss.get(1, TimeUnit.MINUTES)).hasMessageContaining("gone back in time");
                assertThat(watch.changes()).isEmpty();
                assertContinuesAbove(seen, primary.url());
            }
        }
    }

    /** The pooler's connections outlive the server. */
    @Test
    void aRunningServerGoesOnAfterARestartAndReportsAPossibleRewind() throws IOException {
        try (PostgresqlStore running = open(LocalPostgresql.url(primary.startPgBouncer()))) {
            long seen = put(running, "/test/kept");
            Supplier<String> lastRewind = Lineage.REWIND.followIn(running);
            assertThat(lastRewind.get()).isEmpty();
            primary.kill();
            primary.restart();

            Await.atMost(Duration.ofMinutes(2)).until(() -> !lastRewind.get().isEmpty());
            assertThat(put(running, "/test/next")).isGreaterThan(seen + 1_000_000);
            assertThat(Lineage.COPY.lastIn(running)).isEmpty();
        }
    }

    @Test
    void neverReturnsToAFormerPrimary() throws IOException {
        write(primary.url(), "/test/kept");
        try (LocalPostgresql standby = primary.baseBackup("--write-recovery-conf")) {
            String url = LocalPostgresql.url(primary.port(), standby.port());
            primary.kill();
            standby.restart();
            standby.promote();
            write(url, "/test/after");
            primary.restart();

            try (PostgresqlStore restarted = open(url)) {
                assertThat(restarted.get("/test/after")).isPresent();
                standby.kill();
                Await.atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThatThrownBy(() -> restarted.get("/test/after"))
                                .isInstanceOf(UnavailableException.class)
                                .hasMessageContaining("former primary"));

                assertThatThrownBy(() -> open(url)).hasMessageContaining("former primary");

                standby.restart();
                Await.atMost(Duration.ofMinutes(1))
                        .ignoreExceptions()
                        .until(() -> restarted.get("/test/after").isPresent());
            }

            standby.kill();
            write(primary.url(), "/test/on-purpose");
            write(url, "/test/returned");
        }
    }

    @Test
    void leavesAPrimaryThatKeepsRunningAfterAPromotion() throws IOException {
        write(primary.url(), "/test/kept");
        try (LocalPostgresql standby = primary.baseBackup("--write-recovery-conf")) {
            standby.restart();
            try (PostgresqlStore running = open(LocalPostgresql.url(primary.port(), standby.port()))) {
                standby.promote();
                write(standby.url(), "/test/after");

                Await.atMost(Duration.ofMinutes(1))
                        .ignoreExceptions()
                        .until(() -> running.get("/test/after").isPresent());
            }
        }
    }

    /** Each stage is one that the load of a dump passes through. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE davit.store_state, davit.store_versions",
                "TRUNCATE davit.store_state, davit.store_versions",
                "TRUNCATE davit.store_versions",
                "DROP INDEX davit.store_versions_by_key"
            })
    void doesNotOpenASchemaThatIsStillBeingRestored(String stage) {
        write(primary.url(), "/test/kept");
        primary.dump("dump.sql");
        primary.sql(stage);

        assertThatThrownBy(() -> open(primary.url()))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining("restore");

        primary.sql("DROP SCHEMA davit CASCADE");
        primary.loadDump("dump.sql");
        assertContinuesAbove(2, primary.url());
    }

    /** The application may not alter it, and the servers of that release still write to it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void opensTheSchemaOfReleaseAe011381(boolean fromDump) throws IOException {
        try (InputStream ddl = Objects.requireNonNull(getClass().getResourceAsStream("/schema-ae011381.sql"))) {
            primary.sql(new String(ddl.readAllBytes(), UTF_8) + """
                    GRANT USAGE ON SCHEMA davit TO shop;
                    GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA davit TO shop;""");
        }
        primary.sql("CALL davit.store_write(0, 0, ARRAY['/test/kept'::bytea], '{0}', ARRAY['x'::bytea], '{}')");
        if (fromDump) {
            primary.dump("dump.sql");
            primary.loadDump("dump.sql");
        }

        try (PostgresqlStore store = open(primary.url())) {
            assertThat(store.get("/test/kept").orElseThrow().modRevision()).isEqualTo(2);
            assertThat(Lineage.COPY.lastIn(store).isEmpty()).isEqualTo(!fromDump);
        }
        try (LocalPostgresql disk = primary.baseBackup()) {
            long seen = write(primary.url(), "/test/lost");
            disk.restart();
            assertContinuesAbove(seen, disk.url());
        }
    }

    @Test
    void worksIfTheServerHidesItsOrigin() throws IOException {
        primary.sql("""
                CREATE OR REPLACE FUNCTION pg_catalog.pg_walfile_name(lsn pg_lsn) RETURNS text LANGUAGE plpgsql
                  AS $$ BEGIN RAISE object_not_in_prerequisite_state; END $$;
                REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC""");
        String url = LocalPostgresql.url(primary.port(), primary.port());
        long seen = write(url, "/test/kept");
        primary.kill();
        primary.restart();

        assertThat(assertContinuesAbove(seen, url).lastCopy()).isEmpty();
    }

    private static Reopened assertContinuesAbove(long seen, String url) {
        try (PostgresqlStore store = open(url)) {
            assertThat(store.list("/test/", null, 0, 0).entries())
                    .extracting(Entry::key)
                    .containsExactly("/test/kept");
            assertThat(store.revision()).isGreaterThan(seen);
            assertThatThrownBy(() -> store.watch("", seen, new RecordingWatchListener()))
                    .isInstanceOf(CompactedException.class);
            assertThat(Lineage.REWIND.lastIn(store)).isNotEmpty();
            return new Reopened(put(store, "/test/lost"), Lineage.REWIND.lastIn(store), Lineage.COPY.lastIn(store));
        }
    }

    private static CompletableFuture<StoreException> lossOf(PostgresqlStore store) {
        CompletableFuture<StoreException> loss = new CompletableFuture<>();
        store.whenLost(loss::complete);
        return loss;
    }

    private static long write(String url, String key) {
        try (PostgresqlStore store = open(url)) {
            return put(store, key);
        }
    }

    private static long put(PostgresqlStore store, String key) {
        return ((Outcome.Committed) store.compareAndSet(key, 0, new byte[1])).revision();
    }

    private static PostgresqlStore open(String url) {
        return PostgresqlStore.open(new PostgresqlOptions(url, Map.of(), "davit"));
    }
}
