package io.davit.storage.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.Store;
import io.davit.storage.StoreContract;
import io.davit.storage.StoreException;
import java.nio.file.Path;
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
    void rejectsADirectoryWithoutACheckpoint() {
        assertThatThrownBy(() -> MemoryStore.open(tempDir))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(tempDir.toString())
                .hasMessageContaining("does not contain a readable checkpoint");
    }
}
