package io.davit.storage.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Other clients use the etcd in which Davit stores its objects. */
@NeedsEtcd
@Timeout(60)
class SharedEtcdTest {

    @TempDir
    static Path tempDir;

    private static LocalEtcd etcd;
    private static RawEtcdClient otherClient;

    private EtcdStore store;

    @BeforeAll
    static void startEtcd() {
        etcd = LocalEtcd.start(tempDir.resolve("etcd"));
        otherClient = new RawEtcdClient(etcd.url());
    }

    @AfterAll
    static void stopEtcd() {
        otherClient.close();
        etcd.close();
    }

    @BeforeEach
    void openStore() {
        store = EtcdStore.open(EtcdOptions.at(etcd.url()));
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    /** etcd splits the revision of the deletion, whose events carry the previous values, into fragments. */
    @Test
    void deliversAllChangesOfARevisionThatIsLargerThanAResponse() {
        for (int i = 0; i < 8; i++) {
            store.compareAndSet("/registry/large/" + i, 0, new byte[1 << 20]);
        }
        List<String> deleted = new CopyOnWriteArrayList<>();
        try (Subscription watch =
                store.watch("/registry/large/", store.revision(), change -> deleted.add(change.key()))) {
            otherClient.deleteRange("/registry/large/", "/registry/large0");
            store.catchUp();

            assertThat(deleted).hasSize(8).doesNotHaveDuplicates();
        }
    }

    @Test
    void storesObjectsUnderConfiguredPrefix() {
        String key = "/registry/pods/default/web";
        store.compareAndSet(key, 0, "{}".getBytes(UTF_8));
        assertThat(otherClient.get(key)).isEqualTo("{}");

        try (EtcdStore elsewhere = EtcdStore.open(
                new EtcdOptions(EtcdOptions.at(etcd.url()).servers(), null, null, null, "/clusters/one/"))) {
            assertThat(elsewhere.get(key)).isEmpty();
            elsewhere.compareAndSet(key, 0, "[]".getBytes(UTF_8));
        }
        assertThat(otherClient.get("/clusters/one/pods/default/web")).isEqualTo("[]");
    }

    @Test
    void publishesWritesOfOtherClients() {
        RecordingWatchListener recorder = new RecordingWatchListener();
        store.watch("/registry/theirs/", store.revision(), recorder);
        otherClient.put("/registry/theirs/a", "1");
        otherClient.put("/registry/theirs/b", "2");
        long deleted = otherClient.deleteRange("/registry/theirs/", "/registry/theirs0");

        assertThat(recorder.awaitChanges(4))
                .extracting(Change::key)
                .endsWith("/registry/theirs/a", "/registry/theirs/b");
        assertThat(recorder.revisions().subList(2, 4)).containsExactly(deleted, deleted);
        assertThat(recorder.changes().getLast().previous()).isNotNull();
    }

    @Test
    void publishesTheExpiryOfLeasedKeys() {
        RecordingWatchListener recorder = new RecordingWatchListener();
        store.watch("/registry/leased/", store.revision(), recorder);
        otherClient.putWithLease(1, "/registry/leased/a", "soon gone");

        assertThat(recorder.awaitChanges(2)).extracting(Change::isDelete).containsExactly(false, true);
        assertThat(store.get("/registry/leased/a")).isEmpty();
    }

    @Test
    void advancesRevisionWhenKeysOutsidePrefixChange() {
        long theirs = otherClient.put("/somewhere/else", "x");
        store.catchUp();
        assertThat(store.revision()).isGreaterThanOrEqualTo(theirs);
    }

    @Test
    void replaysChangesWrittenBeforeStoreWasOpened() {
        long before = otherClient.put("/registry/old/a", "1");
        otherClient.put("/registry/old/a", "2");
        otherClient.put("/somewhere/else", "x");
        try (EtcdStore late = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
            RecordingWatchListener recorder = new RecordingWatchListener();
            late.watch("/registry/old/", before - 1, recorder);
            assertThat(recorder.awaitChanges(2))
                    .extracting(change -> new String(requireEntry(change).value(), UTF_8))
                    .containsExactly("1", "2");
        }
    }

    @Test
    void detectsCompactionByAnotherClient() {
        long old = otherClient.put("/registry/compacted/a", "1");
        long newer = otherClient.put("/registry/compacted/a", "2");
        otherClient.put("/registry/compacted/a", "3");
        otherClient.compact(newer);

        assertThatExceptionOfType(CompactedException.class)
                .isThrownBy(() -> store.list("/registry/compacted/", null, 1, old))
                .satisfies(e -> assertThat(e.compacted()).isEqualTo(newer));
        assertThat(store.compactedRevision()).isEqualTo(newer);
        try (EtcdStore late = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
            assertThat(late.compactedRevision()).isEqualTo(newer);
            assertThatExceptionOfType(CompactedException.class)
                    .isThrownBy(() -> late.watch("", newer - 1, new RecordingWatchListener()));
        }
    }

    @Test
    void sharesCompactionBetweenConcurrentCompactors() throws Exception {
        try (EtcdStore other = EtcdStore.open(EtcdOptions.at(etcd.url()));
                AutoCloseable firstCompactor = store.compactKeeping(Duration.ofMillis(300));
                AutoCloseable secondCompactor = other.compactKeeping(Duration.ofMillis(300))) {
            long old = otherClient.put("/registry/turns/a", "1");
            Await.atMost(Duration.ofSeconds(20))
                    .alias("both stores are compacted")
                    .until(() -> store.compactedRevision() >= old && other.compactedRevision() >= old);
            assertThat(store.compactedRevision()).isGreaterThanOrEqualTo(old);
            assertThat(other.compactedRevision()).isGreaterThanOrEqualTo(old);
        }
    }

    @Test
    void compactsEvenIfServersRestartWithinTheRetention() throws Exception {
        long old = otherClient.put("/registry/restarts/a", "1");
        long deadline = System.nanoTime() + Duration.ofSeconds(40).toNanos();
        while (store.compactedRevision() < old && System.nanoTime() < deadline) {
            try (AutoCloseable ignored = store.compactKeeping(Duration.ofSeconds(2))) {
                Thread.sleep(500);
            }
        }
        assertThat(store.compactedRevision()).isGreaterThanOrEqualTo(old);
    }

    @Test
    void rejectsSnapshotWhenKeysExistOutsidePrefix() {
        otherClient.put("/clusters/two/secrets/default/a", "theirs");
        assertThatThrownBy(() -> store.checkpoint(tempDir.resolve("copy")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("etcdctl snapshot save");
    }

    @Test
    void rejectsKeysOutsideTheRegistryPrefix() {
        assertThatThrownBy(() -> store.compareAndSet("/elsewhere/a", 0, new byte[0]))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("/registry/");
    }

    @Test
    void rejectsValuesThatAreTooLargeForEtcd() {
        assertThatThrownBy(() -> store.compareAndSet("/registry/large", 0, new byte[9 << 20]))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("--max-request-bytes");
        assertThat(store.compareAndSet("/registry/small", 0, new byte[1])).isInstanceOf(Outcome.Committed.class);
    }

    private static Entry requireEntry(Change change) {
        return Objects.requireNonNull(change.entry());
    }
}
