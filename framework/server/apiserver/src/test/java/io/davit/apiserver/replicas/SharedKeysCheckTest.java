package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.published.ClusterAuthenticationTrust;
import io.davit.apiserver.published.KubernetesEndpoints.Address;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.Registry;
import io.davit.storage.StoreException;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedKeysCheckTest {

    private static final Clock CLOCK = Clock.systemUTC();

    @TempDir
    private Path tempDir;

    @Test
    void rejectsServerWithDifferentCaOrSigningKeys() throws IOException {
        Keyring first = openKeyring("first");
        try (MemoryStore store = MemoryStore.create();
                Registry registry = Registry.open(store, CLOCK)) {
            ClusterAuthenticationTrust.publish(
                    registry, first.authority(), first.frontProxy().authority(), null);
            new ServerLease(registry, new Address("", 0), Map.of(), first.accountKeys(), CLOCK, System::nanoTime)
                    .renew();

            copyKeyFiles("second", "ca.crt", "ca.key");
            assertThatThrownBy(() -> SharedKeysCheck.verify(registry, openKeyring("second"), CLOCK.instant()))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("Copy ca.*, front-proxy-ca.* and sa.*");

            copyKeyFiles("third", "ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key");
            assertThatThrownBy(() -> SharedKeysCheck.verify(registry, openKeyring("third"), CLOCK.instant()))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("different service account keys");

            copyKeyFiles("third", "sa.key", "sa.pub");
            assertThatCode(() -> SharedKeysCheck.verify(registry, openKeyring("third"), CLOCK.instant()))
                    .doesNotThrowAnyException();
        }
    }

    private Keyring openKeyring(String name) {
        return Keyring.in(tempDir.resolve(name), HostNames.ofApiServer("10.0.0.1"), CLOCK);
    }

    private void copyKeyFiles(String to, String... files) throws IOException {
        Files.createDirectories(tempDir.resolve(to));
        for (String file : files) {
            Files.copy(
                    tempDir.resolve("first").resolve(file), tempDir.resolve(to).resolve(file));
        }
    }
}
