package io.davit.storage.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.RecordingWatchListener;
import io.davit.storage.StoreException;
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

/** What is left of a damaged store when somebody asks for it. */
class SalvageTest {

    private static final int KEYS = 60;

    @TempDir
    Path tempDir;

    private Path data;
    private final List<String> messages = new ArrayList<>();

    @BeforeEach
    void resolveRealPath() throws IOException {
        data = tempDir.toRealPath().resolve("data");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.3, 0.6, 0.99})
    void recoversUpToTheCorruptWalRecord(double where) throws IOException {
        Path log = writeAll();
        byte[] bytes = Files.readAllBytes(log);
        int content = bytes.length;
        while (bytes[content - 1] == 0) {
            content--;
        }
        bytes[(int) (where * (content - 30)) + 20] ^= 1;
        Files.write(log, bytes);

        assertThatExceptionOfType(DamagedException.class)
                .isThrownBy(() -> EmbeddedStore.open(data))
                .withMessageContaining(log + " ends at revision ")
                .withMessageContaining("but 61 was acknowledged");
        assertThat(Files.readAllBytes(log)).startsWith(Arrays.copyOf(bytes, content));
        assertRecoversBetween((int) (where * KEYS) - 3, (int) (where * KEYS) + 3);
    }

    @Test
    void recoversUpToAMissingRevision() throws Exception {
        writeAll();
        try (RocksDatabase rocks = RocksDatabase.open(data.resolve("db"), false);
                WriteBatch rows = new WriteBatch()) {
            rows.delete(RowFormat.logKey(32));
            rocks.writeDurably(rows);
        }
        assertRecoversBetween(30, 30);
        assertThat(messages.getFirst()).contains("recovered to revision 31; revisions 32 to 61 are lost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-*", "newest"})
    void recoversWithoutAManifest(String name) throws Exception {
        writeAll();
        flush();
        try (var files = Files.newDirectoryStream(name.equals("newest") ? data : data.resolve("db"), name)) {
            for (Path file : files) {
                Files.write(file, new byte[1]);
            }
        }
        try (EmbeddedStore store = EmbeddedStore.openReadable(data, messages::add)) {
            assertThat(store.list("/k/", null, 0, 0).entries()).hasSize(KEYS);
        } catch (StoreException e) {
            assertThat(e)
                    .hasMessageContaining("cannot be recovered to any revision")
                    .hasMessageContaining("restore");
            assertThat(data.resolve("damaged-1")).doesNotExist();
        }
    }

    @Test
    void leavesAnIntactStoreUnchanged() throws IOException {
        writeAll();
        try (EmbeddedStore store = EmbeddedStore.openReadable(data, messages::add)) {
            assertThat(store.revision()).isEqualTo(KEYS + 1);
        }
        assertThat(messages).isEmpty();
    }

    private void assertRecoversBetween(int min, int max) {
        long next;
        try (EmbeddedStore store = EmbeddedStore.openReadable(data, messages::add)) {
            List<String> keys = store.list("/k/", null, 0, 0).entries().stream()
                    .map(Entry::key)
                    .toList();
            assertThat(keys).hasSizeBetween(Math.max(0, min), max);
            assertThat(keys)
                    .isEqualTo(IntStream.range(0, keys.size())
                            .mapToObj(SalvageTest::key)
                            .toList());
            assertThat(store.revision()).isGreaterThan(Salvage.REVISION_BUMP);
            assertThatExceptionOfType(CompactedException.class)
                    .isThrownBy(() -> store.watch("", KEYS + 1, new RecordingWatchListener()));
            next = store.revision() + 1;
            assertThat(store.compareAndSet("/next", 0, new byte[1])).isEqualTo(new Outcome.Committed(next));
        }
        assertThat(messages)
                .singleElement()
                .asString()
                .contains("The damaged files are kept in " + data + "/damaged-1");
        try (EmbeddedStore store = EmbeddedStore.open(data)) {
            assertThat(store.get("/next").map(Entry::modRevision)).contains(next);
        }
    }

    private Path writeAll() throws IOException {
        try (EmbeddedStore store = EmbeddedStore.open(data)) {
            for (int i = 0; i < KEYS; i++) {
                store.compareAndSet(key(i), 0, ("value " + i).getBytes(UTF_8));
            }
        }
        try (var logs = Files.newDirectoryStream(data.resolve("db"), "*.log")) {
            return logs.iterator().next();
        }
    }

    private void flush() throws Exception {
        try (RocksDatabase rocks = RocksDatabase.open(data.resolve("db"), false);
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
