package io.davit.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.registry.request.Caller;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ExpiringSecretStoreTest {

    private Instant now = Instant.EPOCH;
    private final InstantSource time = () -> now;
    private final ExpiringSecretStore store =
            new ExpiringSecretStore(Duration.ofHours(1), time.withZone(ZoneOffset.UTC));

    @Test
    void endWithTheirLifetimeOrWithTheCertificate() {
        store.add("long", session("jane", Instant.MAX));
        store.add("short", session("jane", now.plusSeconds(60)));

        now = now.plusSeconds(61);
        assertThat(store.find("long")).isPresent();
        assertThat(store.find("short")).isEmpty();

        now = now.plusSeconds(3600);
        assertThat(store.find("long")).isEmpty();
    }

    @Test
    void aUserDisplacesOnlyHerOwn() {
        store.add("joes", session("joe", Instant.MAX));

        for (int each = 0; each <= ExpiringSecretStore.MOST_OF_A_USER; each++) {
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
