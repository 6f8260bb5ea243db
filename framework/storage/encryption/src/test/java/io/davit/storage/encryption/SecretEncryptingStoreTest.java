package io.davit.storage.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.time.Duration;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class SecretEncryptingStoreTest {

    private static final String SECRET = "/registry/secrets/default/a";
    private static final byte[] VALUE = "{\"data\":\"hunter2\"}".getBytes(UTF_8);

    private final Store raw = MemoryStore.create();
    private final SecretEncryptingStore store = new SecretEncryptingStore(raw, new SecretKeySpec(new byte[32], "AES"));

    @Test
    void encryptsOnlySecrets() {
        store.compareAndSet(SECRET, 0, VALUE);
        store.compareAndSet("/registry/configmaps/default/a", 0, VALUE);

        assertThat(raw.get(SECRET).orElseThrow().value()).asString().doesNotContain("hunter2");
        assertThat(raw.get("/registry/configmaps/default/a").orElseThrow().value())
                .isEqualTo(VALUE);
        assertThat(store.scan("/registry/", Entry::value).items()).containsExactly(VALUE, VALUE);
    }

    @Test
    void aValueThatWasMovedToAnotherKeyIsUnreadableAndAffectsNoOther() {
        store.compareAndSet(SECRET, 0, VALUE);
        raw.compareAndSet(SECRET + "2", 0, raw.get(SECRET).orElseThrow().value());

        assertThat(store.list("/registry/", null, 0, 0).entries().getFirst().value())
                .isEqualTo(VALUE);
        assertThatThrownBy(store.get(SECRET + "2").orElseThrow()::value).hasMessageContaining("was modified");
    }

    @Test
    void rewritesExistingSecretsAndThoseThatAnEarlierReleaseStillWrites() throws Exception {
        IntStream.range(0, 250).forEach(i -> raw.compareAndSet(SECRET + i, 0, VALUE));
        assertThat(store.get(SECRET + 0).orElseThrow().value()).isEqualTo(VALUE);

        try (AutoCloseable rewriter = store.startRewriting()) {
            assertAllEncrypted(250);
            raw.compareAndSet(SECRET, 0, VALUE);
            Await.atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertAllEncrypted(251));
        }
    }

    private void assertAllEncrypted(int count) {
        assertThat(raw.scan("/registry/", Entry::value).items()).allMatch(SecretEncryptingStore::isEncrypted);
        assertThat(store.scan("/registry/", Entry::value).items())
                .hasSize(count)
                .allSatisfy(value -> assertThat(value).isEqualTo(VALUE));
    }
}
