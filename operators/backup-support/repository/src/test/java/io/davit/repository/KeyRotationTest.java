package io.davit.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.blobstore.Prefixes;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRotationTest {

    private final KeyEncryptionKey previous = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private final KeyEncryptionKey next = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private int writesLeft = Integer.MAX_VALUE;

    private final InMemoryBlobStore store = new InMemoryBlobStore() {
        @Override
        public boolean create(String name, byte[] content) {
            write();
            return super.create(name, content);
        }

        @Override
        public void delete(String name) {
            write();
            super.delete(name);
        }
    };

    private void write() {
        if (writesLeft-- == 0) {
            throw new IllegalStateException("killed");
        }
    }

    private Repository open(KeyEncryptionKey key) {
        return Repository.open(store, key, InstantSource.system());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void resumesAfterACrashAtAnyWrite(int writes) {
        open(previous).journal("shop/log").add(0, new byte[] {7});
        writesLeft = writes;
        assertThatThrownBy(() -> open(previous).rotateKey(previous, next)).hasMessage("killed");

        open(previous).rotateKey(previous, next);

        assertThat(open(next).journal("shop/log").read(0)).containsExactly(7);
        assertThat(store.list(Prefixes.KEYS)).hasSize(2);
        assertThatThrownBy(() -> open(previous)).hasMessageContaining("cannot be opened with this key");
    }

    @Test
    void rotatingAKeyToItselfRevokesNoKey() {
        open(previous).addKey(next);

        open(previous).rotateKey(previous, previous);

        assertThat(store.list(Prefixes.KEYS)).hasSize(4);
    }
}
