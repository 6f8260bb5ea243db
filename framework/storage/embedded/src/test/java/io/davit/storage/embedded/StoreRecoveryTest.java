package io.davit.storage.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
import io.davit.storage.restore.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.WriteBatch;

/** Explicit recovery of a corrupt store. */
class StoreRecoveryTest {

    private static final int KEY_COUNT = 60;

    @TempDir
    Path tempDir;

    private Path dataDirectory;
    private final List<String> recoveryMessages = new ArrayList<>();

    @BeforeEach
    void resolveRealPath() throws IOException {
        dataDirectory = tempDir.toRealPath().resolve("data");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.3, 0.6, 0.99})
    void recoversUpToTheCorruptWalRecord(double relativePosition) throws IOException {
        Path log = writeKeysAndReturnWalFile();
        byte[] bytes = Files.readAllBytes(log);
        int content = bytes.length;
        while (bytes[content - 1] == 0) {
            content--;
        }
        bytes[(int) (relativePosition * (content - 30)) + 20] ^= 1;
        Files.write(log, bytes);

        assertThatExceptionOfType(DamagedException.class)
                .isThrownBy(() -> EmbeddedStore.open(dataDirectory))
                .withMessageContaining(log + " ends at revision ")
                .withMessageContaining("but 61 was acknowledged");
        assertThat(Files.readAllBytes(log)).startsWith(Arrays.copyOf(bytes, content));
        assertRecoversBetween((int) (relativePosition * KEY_COUNT) - 3, (int) (relativePosition * KEY_COUNT) + 3);
    }

    @Test
    void recoversUpToAMissingRevision() throws Exception {
        writeKeysAndReturnWalFile();
        try (RocksDatabase rocks = RocksDatabase.open(dataDirectory.resolve("db"), false);
                WriteBatch rows = new WriteBatch()) {
            rows.delete(RowFormat.logKey(32));
            rocks.writeDurably(rows);
        }
        assertRecoversBetween(30, 30);
        assertThat(recoveryMessages.getFirst()).contains("recovered to revision 31; revisions 32 to 61 are lost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-*", "newest"})
    void recoversWithoutAManifest(String name) throws Exception {
        writeKeysAndReturnWalFile();
        flush();
        try (var files =
                Files.newDirectoryStream(name.equals("newest") ? dataDirectory : dataDirectory.resolve("db"), name)) {
            for (Path file : files) {
                Files.write(file, new byte[1]);
            }
        }
        try (EmbeddedStore store = EmbeddedStore.openReadable(dataDirectory, recoveryMessages::add)) {
            assertThat(store.list("/k/", null, 0, 0).entries()).hasSize(KEY_COUNT);
        } catch (StoreException e) {
            assertThat(e)
                    .hasMessageContaining("cannot be recovered to any revision")
                    .hasMessageContaining("restore");
            assertThat(dataDirectory.resolve("damaged-1")).doesNotExist();
        }
    }

    @Test
    void leavesAnIntactStoreUnchanged() throws IOException {
        writeKeysAndReturnWalFile();
        try (EmbeddedStore store = EmbeddedStore.openReadable(dataDirectory, recoveryMessages::add)) {
            assertThat(store.revision()).isEqualTo(KEY_COUNT + 1);
        }
        assertThat(recoveryMessages).isEmpty();
    }

    private void assertRecoversBetween(int min, int max) {
        long next;
        try (EmbeddedStore store = EmbeddedStore.openReadable(dataDirectory, recoveryMessages::add)) {
            List<String> keys = store.list("/k/", null, 0, 0).entries().stream()
                    .map(Entry::key)
                    .toList();
            assertThat(keys).hasSizeBetween(Math.max(0, min), max);
            assertThat(keys)
                    .isEqualTo(IntStream.range(0, keys.size())
                            .mapToObj(StoreRecoveryTest::key)
                            .toList());
            assertThat(store.revision()).isGreaterThan(KEY_COUNT + 1_000_000_000L);
            assertThatExceptionOfType(CompactedException.class)
                    .isThrownBy(() -> store.watch("", KEY_COUNT + 1, new RecordingWatchListener()));
            assertThat(Lineage.REWIND.lastIn(store)).isNotEmpty();
            assertThat(Lineage.COPY.lastIn(store)).isEmpty();
            next = store.revision() + 1;
            assertThat(store.compareAndSet("/next", 0, new byte[1])).isEqualTo(new Outcome.Committed(next));
        }
        assertThat(recoveryMessages)
                .singleElement()
                .asString()
                .contains("The damaged files are kept in " + dataDirectory + "/damaged-1");
        try (EmbeddedStore store = EmbeddedStore.open(dataDirectory)) {
            assertThat(store.get("/next").map(Entry::modRevision)).contains(next);
        }
    }

    private Path writeKeysAndReturnWalFile() throws IOException {
        try (EmbeddedStore store = EmbeddedStore.open(dataDirectory)) {
            for (int i = 0; i < KEY_COUNT; i++) {
                store.compareAndSet(key(i), 0, ("value " + i).getBytes(UTF_8));
            }
        }
        try (var logs = Files.newDirectoryStream(dataDirectory.resolve("db"), "*.log")) {
            return logs.iterator().next();
        }
    }

    private void flush() throws Exception {
        try (RocksDatabase rocks = RocksDatabase.open(dataDirectory.resolve("db"), false);
                FlushOptions waiting = new FlushOptions()) {
            rocks.execute(db -> {
                db.flush(waiting);
                return true;
            });
        }
    }

    private static String key(int number) {
        return "/k/%03d".formatted(number);
    }
}
