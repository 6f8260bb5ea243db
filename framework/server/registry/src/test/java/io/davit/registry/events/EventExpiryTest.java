package io.davit.registry.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.registry.LocalRegistry;
import io.davit.registry.request.ResourceTarget;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventExpiryTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final LocalRegistry localRegistry = new LocalRegistry();
    private final ResourceTarget events = localRegistry.target("v1/events", "default", "");
    private Instant now = LocalRegistry.NOW;
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void deletesEventsAnHourAfterTheirLastWrite() {
        try (EventExpiry expiry = open(HOUR)) {
            create("a", "");
            create("b", "");
            expiry.sweep();
            advanceClock(Duration.ofMinutes(40));
            localRegistry.replace(localRegistry.target("v1/events", "default", "b"), event("b", ",'count':2"));
            expiry.sweep();

            advanceClock(Duration.ofMinutes(20));
            expiry.sweep();
            assertThat(names()).containsExactly("b");

            advanceClock(Duration.ofMinutes(39));
            expiry.sweep();
            assertThat(names()).containsExactly("b");

            advanceClock(Duration.ofMinutes(1));
            expiry.sweep();
            assertThat(names()).isEmpty();
        }
    }

    /** Also where restarts come more often than Events expire. */
    @Test
    void preservesEventAgeAcrossRestarts() {
        open(HOUR).close();
        create("a", "");
        create("counted", ",'lastTimestamp':'" + LocalRegistry.NOW.plus(Duration.ofMinutes(50)) + "'");
        create("dated-ahead", ",'lastTimestamp':'2999-01-01T00:00:00Z'");
        for (int i = 0; i < 3; i++) {
            advanceClock(Duration.ofMinutes(20));
            try (EventExpiry expiry = open(HOUR)) {
                expiry.sweep();
            }
        }
        assertThat(names()).containsExactly("counted");
    }

    @Test
    void givesEventsOfEarlierReleasesAFullTtl() {
        create("old", "");
        advanceClock(Duration.ofDays(30));
        open(HOUR).close();
        advanceClock(Duration.ofMinutes(59));
        try (EventExpiry expiry = open(HOUR)) {
            expiry.sweep();
            assertThat(names()).containsExactly("old");

            advanceClock(Duration.ofMinutes(1));
            expiry.sweep();
            assertThat(names()).isEmpty();
        }
    }

    @Test
    void sweepsPeriodically() throws InterruptedException {
        create("a", "");
        try (EventExpiry expiry = EventExpiry.start(
                localRegistry.store(), localRegistry.registry().catalog(), Duration.ofMillis(100), Clock.systemUTC())) {
            Await.atMost(Duration.ofSeconds(10))
                    .untilAsserted(
                            () -> assertThat(names()).as("after %s", expiry).isEmpty());
        }
    }

    private EventExpiry open(Duration retention) {
        return EventExpiry.start(localRegistry.store(), localRegistry.registry().catalog(), retention, clock);
    }

    private void create(String name, String more) {
        localRegistry.create(events, event(name, more));
    }

    private static String event(String name, String more) {
        return "{'apiVersion':'v1','kind':'Event','metadata':{'name':'" + name + "','namespace':'default'},"
                + "'involvedObject':{'namespace':'default'}" + more + "}";
    }

    private java.util.List<String> names() {
        return events
                .servedVersion()
                .stored()
                .cache()
                .list(events.servedVersion().stored().prefix())
                .objects()
                .stream()
                .map(each -> each.name())
                .toList();
    }

    private void advanceClock(Duration time) {
        now = now.plus(time);
    }
}
