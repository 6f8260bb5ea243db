package io.davit.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.registry.request.Caller;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class GrantsTest {

    private Instant now = Instant.EPOCH;
    private final InstantSource time = () -> now;
    private final Grants grants = new Grants(Duration.ofHours(1), time.withZone(ZoneOffset.UTC));

    @Test
    void endWithTheirLifetimeOrWithTheCertificate() {
        grants.add("long", visitor("jane", Instant.MAX));
        grants.add("short", visitor("jane", now.plusSeconds(60)));

        now = now.plusSeconds(61);
        assertThat(grants.find("long")).isPresent();
        assertThat(grants.find("short")).isEmpty();

        now = now.plusSeconds(3600);
        assertThat(grants.find("long")).isEmpty();
    }

    @Test
    void aUserDisplacesOnlyHerOwn() {
        grants.add("joes", visitor("joe", Instant.MAX));

        for (int each = 0; each <= Grants.MOST_OF_A_USER; each++) {
            grants.add("janes-" + each, visitor("jane", Instant.MAX));
        }

        assertThat(grants.find("janes-0")).isEmpty();
        assertThat(grants.find("janes-1")).isPresent();
        assertThat(grants.find("joes")).isPresent();
    }

    private static Visitor visitor(String name, Instant notAfter) {
        return new Visitor(Caller.of(name), "", notAfter);
    }
}
