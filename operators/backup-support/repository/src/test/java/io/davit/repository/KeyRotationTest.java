package io.davit.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.blobstore.RepositoryPrefixes;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRotationTest {

    private final KeyEncryptionKey previousKey = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private final KeyEncryptionKey nextKey = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private int writesLeft = Integer.MAX_VALUE;

    private final InMemoryBlobStore store = new InMemoryBlobStore() {
        @Override
        public boolean create(String name, byte[] content) {
            countWriteOrCrash();
            return super.create(name, content);
        }

        @Override
        public void delete(String name) {
            countWriteOrCrash();
            super.delete(name);
        }
    };

    private void countWriteOrCrash() {
        if (writesLeft-- == 0) {
            throw new IllegalStateException("killed");
        }
    }

    private Repository openRepository(KeyEncryptionKey key) {
        return Repository.open(store, key, InstantSource.system());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void resumesAfterACrashAtAnyWrite(int writes) {
        openRepository(previousKey).journal("shop/log").append(0, new byte[] {7});
        writesLeft = writes;
        assertThatThrownBy(() -> openRepository(previousKey).rotateKey(previousKey, nextKey))
                .hasMessage("killed");

        openRepository(previousKey).rotateKey(previousKey, nextKey);

        assertThat(openRepository(nextKey).journal("shop/log").read(0)).containsExactly(7);
        assertThat(store.list(RepositoryPrefixes.KEYS_PREFIX)).hasSize(2);
        assertThatThrownBy(() -> openRepository(previousKey)).hasMessageContaining("cannot be opened with this key");
    }

    @Test
    void keepsAllKeysWhenRotatingToSameKey() {
        openRepository(previousKey).addKey(nextKey);

        openRepository(previousKey).rotateKey(previousKey, previousKey);

        assertThat(store.list(RepositoryPrefixes.KEYS_PREFIX)).hasSize(4);
    }
}
