package io.davit.storage.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.Store;
import io.davit.storage.StoreContract;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class MemoryStoreTest extends StoreContract {

    @Override
    protected Store openEmpty() {
        return MemoryStore.create();
    }

    @Override
    protected Store openCheckpoint(Path directory) {
        return MemoryStore.open(directory);
    }

    @Test
    void compactsHistoryOverTheMemoryLimit() {
        try (MemoryStore store = MemoryStore.withHistoryLimit(10_000)) {
            for (int i = 0; i < 100; i++) {
                store.compareAndSet("a", i == 0 ? 0 : store.revision(), new byte[1_000]);
            }

            assertThat(store.compactedRevision()).isBetween(store.revision() - 11, store.revision() - 4);
            assertThat(store.get("a", store.compactedRevision() + 1)).isPresent();
            assertThat(store.get("a")).isPresent();
        }
    }

    @Test
    void detectsADamagedValueAndStillReadsTheFormatWithoutAChecksum() throws IOException {
        store.compareAndSet("a", 0, new byte[100]);
        Path directory = tempDir.resolve("checkpoint");
        store.checkpoint(directory);
        Path file = directory.resolve("davit-memory-store");
        byte[] bytes = Files.readAllBytes(file);

        bytes[bytes.length - 50] = 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> MemoryStore.open(directory)).hasMessageContaining("the checksum does not match");

        bytes[3] = 1;
        Files.write(file, Arrays.copyOf(bytes, bytes.length - Long.BYTES));
        assertThat(MemoryStore.open(directory).get("a")).isPresent();
    }

    @Test
    void rejectsADirectoryWithoutACheckpoint() {
        assertThatThrownBy(() -> MemoryStore.open(tempDir))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(tempDir.toString())
                .hasMessageContaining("does not contain a readable checkpoint");
    }
}
