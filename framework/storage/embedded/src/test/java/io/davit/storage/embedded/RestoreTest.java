package io.davit.storage.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.storage.Entry;
import io.davit.storage.Page;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy in the place of a store. */
class RestoreTest {

    @TempDir
    Path tempDir;

    private Path data;
    private Path snapshot;

    @BeforeEach
    void snapshotAndKeepWriting() {
        data = tempDir.resolve("data");
        snapshot = tempDir.resolve("copy");
        try (EmbeddedStore store = EmbeddedStore.open(data)) {
            store.compareAndSet("/a", 0, new byte[] {1});
            store.checkpoint(snapshot);
            store.compareAndSet("/b", 0, new byte[] {2});
        }
    }

    @Test
    void restoresTheSnapshotsContents() {
        EmbeddedStore.Restored restored = EmbeddedStore.restore(snapshot, data);

        assertThat(restored.revision()).isEqualTo(2);
        assertThat(keys(data)).containsExactly("/a");
        assertThat(revision(data)).isGreaterThan(3);
        assertThat(keys(replacedDirectory(restored))).containsExactly("/a", "/b");
    }

    @Test
    void restoresIntoANewDirectory() {
        Path fresh = tempDir.resolve("fresh");

        assertThat(EmbeddedStore.restore(snapshot, fresh).replaced()).isNull();
        assertThat(keys(fresh)).containsExactly("/a");
    }

    @Test
    void canRestoreTheReplacedStore() {
        Path replaced = replacedDirectory(EmbeddedStore.restore(snapshot, data));

        EmbeddedStore.restore(replaced, data);
        assertThat(keys(data)).containsExactly("/a", "/b");
    }

    @Test
    void aCorruptSnapshotReplacesNothing() throws IOException {
        Files.delete(snapshot.resolve("db/CURRENT"));

        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> EmbeddedStore.restore(snapshot, data))
                .withMessageContaining("damaged");
        assertThat(keys(data)).containsExactly("/a", "/b");
    }

    @Test
    void rejectsAnInvalidSnapshotAndADirectoryInUse() {
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> EmbeddedStore.restore(tempDir, data))
                .withMessageContaining(tempDir + " is not a snapshot of the embedded store");
        try (EmbeddedStore store = EmbeddedStore.open(data)) {
            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> EmbeddedStore.restore(snapshot, data))
                    .withMessageContaining("is in use");
            assertThat(store.get("/b")).isPresent();
        }
    }

    private static Path replacedDirectory(EmbeddedStore.Restored restored) {
        @Nullable Path replaced = restored.replaced();
        assertThat(replaced).isNotNull();
        return replaced == null ? Path.of("") : replaced;
    }

    private static Iterable<String> keys(Path directory) {
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            Page all = store.list("", null, 0, 0);
            return all.entries().stream().map(Entry::key).toList();
        }
    }

    private static long revision(Path directory) {
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            return store.revision();
        }
    }
}
