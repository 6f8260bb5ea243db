package io.davit.storage.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.storage.Entry;
import io.davit.storage.Page;
import io.davit.storage.StoreException;
import io.davit.storage.restore.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces a store with a snapshot. */
class SnapshotRestorerTest {

    @TempDir
    Path tempDir;

    private Path dataDirectory;
    private Path snapshotDirectory;

    @BeforeEach
    void createStoreAndSnapshot() {
        dataDirectory = tempDir.resolve("data");
        snapshotDirectory = tempDir.resolve("copy");
        try (EmbeddedStore store = EmbeddedStore.open(dataDirectory)) {
            store.compareAndSet("/a", 0, new byte[] {1});
            store.checkpoint(snapshotDirectory);
            store.compareAndSet("/b", 0, new byte[] {2});
        }
    }

    @Test
    void restoresTheSnapshotsContents() {
        EmbeddedStore.Restored restored = EmbeddedStore.restore(snapshotDirectory, dataDirectory);

        assertThat(restored.revision()).isEqualTo(2);
        assertThat(readKeys(dataDirectory)).containsExactly("/a");
        assertThat(readRevision(dataDirectory)).isGreaterThan(3);
        assertThat(readKeys(replacedDirectory(restored))).containsExactly("/a", "/b");
    }

    @Test
    void reusesNoRevisionWhenTheSameSnapshotIsRestoredTwice() {
        EmbeddedStore.restore(snapshotDirectory, dataDirectory);
        long lastRevision;
        try (EmbeddedStore store = EmbeddedStore.open(dataDirectory)) {
            store.compareAndSet("/c", 0, new byte[] {3});
            lastRevision = store.revision();
        }

        EmbeddedStore.restore(snapshotDirectory, dataDirectory);

        assertThat(readRevision(dataDirectory)).isGreaterThan(lastRevision);
    }

    @Test
    void reusesNoRevisionOfARestoreThatLeftNoTrace() {
        EmbeddedStore.restore(snapshotDirectory, dataDirectory);
        EmbeddedStore.restore(snapshotDirectory, dataDirectory);
        long lastRevision;
        try (EmbeddedStore store = EmbeddedStore.open(dataDirectory)) {
            store.compareAndSet("/c", 0, new byte[] {3});
            lastRevision = store.revision();
        }

        EmbeddedStore.restore(snapshotDirectory, tempDir.resolve("fresh"));

        assertThat(readRevision(tempDir.resolve("fresh"))).isGreaterThan(lastRevision);
    }

    @Test
    void reusesNoRevisionOfARestoredStoreThatHasLostItsMarker() throws IOException {
        EmbeddedStore.restore(snapshotDirectory, dataDirectory);
        long lastRevision = readRevision(dataDirectory);
        Files.delete(dataDirectory.resolve("newest"));

        EmbeddedStore.restore(snapshotDirectory, dataDirectory);

        assertThat(readRevision(dataDirectory)).isGreaterThan(lastRevision);
    }

    @Test
    void continuesAboveAStoreThatIsAheadOfTheClock() {
        EmbeddedStore.restore(snapshotDirectory, dataDirectory, 9_000_000_000_000_000L);
        assertThat(readRevision(dataDirectory)).isEqualTo(9_000_000_000_000_005L);

        EmbeddedStore.restore(snapshotDirectory, dataDirectory);

        assertThat(readRevision(dataDirectory)).isEqualTo(9_000_001_000_000_007L);
    }

    @Test
    void recordsEachRestoreAsAnotherCopy() {
        Set<String> ids = new HashSet<>();
        for (String directory : List.of("first", "second")) {
            EmbeddedStore.restore(snapshotDirectory, tempDir.resolve(directory));
            try (EmbeddedStore store = EmbeddedStore.open(tempDir.resolve(directory))) {
                ids.addAll(List.of(Lineage.COPY.lastIn(store), Lineage.REWIND.lastIn(store)));
            }
        }

        assertThat(ids).hasSize(4).doesNotContain("");
    }

    @Test
    void restoresIntoANewDirectory() {
        Path fresh = tempDir.resolve("fresh");

        assertThat(EmbeddedStore.restore(snapshotDirectory, fresh).replaced()).isNull();
        assertThat(readKeys(fresh)).containsExactly("/a");
    }

    @Test
    void canUndoARestoreFromTheReplacedStore() {
        Path replaced = replacedDirectory(EmbeddedStore.restore(snapshotDirectory, dataDirectory));

        EmbeddedStore.restore(replaced, dataDirectory);
        assertThat(readKeys(dataDirectory)).containsExactly("/a", "/b");
    }

    @Test
    void leavesStoreUnchangedIfSnapshotIsCorrupt() throws IOException {
        Files.delete(snapshotDirectory.resolve("db/CURRENT"));

        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> EmbeddedStore.restore(snapshotDirectory, dataDirectory))
                .withMessageContaining("damaged");
        assertThat(readKeys(dataDirectory)).containsExactly("/a", "/b");
    }

    @Test
    void rejectsAnInvalidSnapshotAndADirectoryInUse() {
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> EmbeddedStore.restore(tempDir, dataDirectory))
                .withMessageContaining(tempDir + " is not a snapshot of the embedded store");
        try (EmbeddedStore store = EmbeddedStore.open(dataDirectory)) {
            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> EmbeddedStore.restore(snapshotDirectory, dataDirectory))
                    .withMessageContaining("is in use");
            assertThat(store.get("/b")).isPresent();
        }
    }

    private static Path replacedDirectory(EmbeddedStore.Restored restored) {
        @Nullable Path replaced = restored.replaced();
        assertThat(replaced).isNotNull();
        return replaced == null ? Path.of("") : replaced;
    }

    private static Iterable<String> readKeys(Path directory) {
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            Page all = store.list("", null, 0, 0);
            return all.entries().stream()
                    .map(Entry::key)
                    .filter(key -> !key.startsWith("/registry/davit/"))
                    .toList();
        }
    }

    private static long readRevision(Path directory) {
        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            return store.revision();
        }
    }
}
