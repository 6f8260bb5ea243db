package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.memory.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventTtlTest {

    private static final String EVENT_JSON =
            "{\"apiVersion\":\"v1\",\"kind\":\"Event\",\"metadata\":{\"name\":\"e\",\"namespace\":\"default\"}}";

    @Test
    void honorsTheConfiguredTtl() throws Exception {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        try (MemoryStore store = MemoryStore.create()) {
            store.compareAndSet("/registry/events/default/e", 0, EVENT_JSON.getBytes(StandardCharsets.UTF_8));
            DavitServerOptions options = DavitServerOptions.of(store, keyring);
            try (DavitServer server = DavitServer.start(options.withEventTtl(Duration.ofMillis(50)))) {
                assertThat(server.options().eventTtl()).isEqualTo(Duration.ofMillis(50));
                Await.atMost(Duration.ofSeconds(10))
                        .untilAsserted(() -> assertThat(store.get("/registry/events/default/e"))
                                .isEmpty());
            }
        }
    }

    @Test
    void defaultsTtlToOneHour() {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        try (MemoryStore store = MemoryStore.create()) {
            assertThat(DavitServerOptions.of(store, keyring).eventTtl()).isEqualTo(Duration.ofHours(1));
            assertThat(new DavitServerOptions(store, "127.0.0.1", 0, keyring, List.of(), Clock.systemUTC()).eventTtl())
                    .isEqualTo(Duration.ofHours(1));
        }
    }
}
