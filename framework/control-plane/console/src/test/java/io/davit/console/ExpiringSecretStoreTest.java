package io.davit.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ExpiringSecretStoreTest {

    private Instant now = Instant.EPOCH;
    private final InstantSource time = () -> now;
    private final Store backingStore = MemoryStore.create();
    private final ExpiringSecretStore store = openSecretStore("cluster");

    private ExpiringSecretStore openSecretStore(String clusterId) {
        return new ExpiringSecretStore(
                new ConsoleStorage(backingStore, clusterId, time.withZone(ZoneOffset.UTC)),
                "sessions",
                Duration.ofHours(1));
    }

    @Test
    void sharesEncryptedSessionsWithinACluster() {
        Session session = Session.of(new Visitor(Caller.of("jane", "dev"), "her token", Instant.MAX));
        store.add("her secret", session);

        assertThat(backingStore.list("", null, 0, 0).entries())
                .singleElement()
                .satisfies(entry ->
                        assertThat(entry.key() + Json.parse(entry.value())).doesNotContain("her token", "her secret"));
        assertThat(openSecretStore("another CA").find("her secret")).isEmpty();
        assertThat(openSecretStore("cluster").consume("her secret")).hasValue(session);
        assertThat(store.consume("her secret")).isEmpty();
    }

    @Test
    void expiresSessionAtTtlOrCertificateExpiry() {
        store.add("long", session("jane", Instant.MAX));
        store.add("short", session("jane", now.plusSeconds(60)));

        now = now.plusSeconds(61);
        assertThat(store.find("long")).isPresent();
        assertThat(store.find("short")).isEmpty();

        now = now.plusSeconds(3600);
        assertThat(store.find("long")).isEmpty();

        store.add("next", session("joe", Instant.MAX));
        assertThat(backingStore.list("", null, 0, 0).entries()).hasSize(1);
    }

    @Test
    void evictsOldestSessionOfSameUserOnly() {
        store.add("joes", session("joe", Instant.MAX));

        for (int each = 0; each <= ExpiringSecretStore.MAX_SECRETS_PER_USER; each++) {
            store.add("janes-" + each, session("jane", Instant.MAX));
        }

        assertThat(store.find("janes-0")).isEmpty();
        assertThat(store.find("janes-1")).isPresent();
        assertThat(store.find("joes")).isPresent();
    }

    private static Session session(String name, Instant notAfter) {
        return Session.of(new Visitor(Caller.of(name), "", notAfter));
    }
}
