package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.CommonFiles;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredKeysTest {

    private static final HostNames HOSTS = HostNames.of(List.of("127.0.0.1"));
    private static final Clock CLOCK = Clock.systemUTC();
    private static final StoredKeys KEYS = new StoredKeys("a-passphrase-for-tests");

    private final Store store = MemoryStore.create();

    @Test
    @Tag("slow")
    void allServersGetTheKeysOfTheFirst(@TempDir Path temp) {
        Keyring existing = Keyring.in(temp.resolve("first"), HOSTS, CLOCK);
        Keyring.in(temp.resolve("foreign"), HOSTS, CLOCK);

        Keyring first = KEYS.openKeyring(store, temp.resolve("first"), HOSTS, CLOCK);
        Keyring withoutDisk = new StoredKeys("a-passphrase-for-tests\r\n").openKeyring(store, null, HOSTS, CLOCK);
        Keyring withEmptyDisk = KEYS.openKeyring(store, temp.resolve("third"), HOSTS, CLOCK);

        assertThat(first.authority()).isEqualTo(existing.authority());
        assertThat(CommonFiles.of(first))
                .isEqualTo(CommonFiles.of(withoutDisk))
                .isEqualTo(CommonFiles.of(withEmptyDisk));
        assertThat(store.list("", null, 0, 0).entries())
                .singleElement()
                .satisfies(entry -> assertThat(entry.value())
                        .asString()
                        .startsWith("{\"jwe\":")
                        .doesNotContain("PRIVATE KEY"));
        assertThatThrownBy(() -> KEYS.openKeyring(store, temp.resolve("foreign"), HOSTS, CLOCK))
                .hasMessageContaining("another CA");
        assertThatThrownBy(() -> new StoredKeys("another-passphrase").openKeyring(store, null, HOSTS, CLOCK))
                .hasMessageContaining("does not decrypt");
    }

    @Test
    void createsNoKeyUnderASecondPassphrase() {
        StoredKeys other = new StoredKeys("another-passphrase");

        assertThat(KEYS.openSecretsKey(store)).isEqualTo(KEYS.openSecretsKey(store));

        assertThatThrownBy(() -> other.openSecretsKey(store)).hasMessageContaining("does not decrypt");
        assertThatThrownBy(() -> other.openKeyring(store, null, HOSTS, CLOCK)).hasMessageContaining("does not decrypt");
        assertThat(store.list("", null, 0, 0).entries()).hasSize(1);
    }

    @Test
    void rejectsAShortPassphrase() {
        assertThatThrownBy(() -> new StoredKeys("secret")).hasMessageContaining("at least 16 characters");
    }
}
