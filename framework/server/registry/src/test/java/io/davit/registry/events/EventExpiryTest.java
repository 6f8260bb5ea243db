package io.davit.registry.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventExpiryTest {

    private static final Duration ONE_HOUR_TTL = Duration.ofHours(1);

    private final TestRegistry localRegistry = new TestRegistry();
    private final ResourceTarget events = localRegistry.target("v1/events", "default", "");
    private Instant now = TestRegistry.NOW;
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void deletesEventsOneTtlAfterLastWrite() {
        try (EventExpiry expiry = startExpiry(ONE_HOUR_TTL)) {
            createEvent("a", "");
            createEvent("b", "");
            expiry.sweep();
            advanceClock(Duration.ofMinutes(40));
            localRegistry.replace(localRegistry.target("v1/events", "default", "b"), eventJson("b", ",'count':2"));
            expiry.sweep();

            advanceClock(Duration.ofMinutes(20));
            expiry.sweep();
            assertThat(eventNames()).containsExactly("b");

            advanceClock(Duration.ofMinutes(39));
            expiry.sweep();
            assertThat(eventNames()).containsExactly("b");

            advanceClock(Duration.ofMinutes(1));
            expiry.sweep();
            assertThat(eventNames()).isEmpty();
        }
    }

    /** Events must expire even if the server restarts more often than their TTL. */
    @Test
    void preservesEventAgeAcrossRestarts() {
        startExpiry(ONE_HOUR_TTL).close();
        createEvent("a", "");
        createEvent("counted", ",'lastTimestamp':'" + TestRegistry.NOW.plus(Duration.ofMinutes(50)) + "'");
        createEvent("dated-ahead", ",'lastTimestamp':'2999-01-01T00:00:00Z'");
        for (int i = 0; i < 3; i++) {
            advanceClock(Duration.ofMinutes(20));
            try (EventExpiry expiry = startExpiry(ONE_HOUR_TTL)) {
                expiry.sweep();
            }
        }
        assertThat(eventNames()).containsExactly("counted");
    }

    @Test
    void startsTtlOfPreexistingEventsWhenExpiryIsEnabled() {
        createEvent("old", "");
        advanceClock(Duration.ofDays(30));
        startExpiry(ONE_HOUR_TTL).close();
        advanceClock(Duration.ofMinutes(59));
        try (EventExpiry expiry = startExpiry(ONE_HOUR_TTL)) {
            expiry.sweep();
            assertThat(eventNames()).containsExactly("old");

            advanceClock(Duration.ofMinutes(1));
            expiry.sweep();
            assertThat(eventNames()).isEmpty();
        }
    }

    @Test
    void sweepsPeriodically() throws InterruptedException {
        createEvent("a", "");
        try (EventExpiry expiry = EventExpiry.start(
                localRegistry.store(), localRegistry.registry().catalog(), Duration.ofMillis(100), Clock.systemUTC())) {
            Await.atMost(Duration.ofSeconds(10))
                    .untilAsserted(() ->
                            assertThat(eventNames()).as("after %s", expiry).isEmpty());
        }
    }

    private EventExpiry startExpiry(Duration retention) {
        return EventExpiry.start(localRegistry.store(), localRegistry.registry().catalog(), retention, clock);
    }

    private void createEvent(String name, String extraFields) {
        localRegistry.create(events, eventJson(name, extraFields));
    }

    private static String eventJson(String name, String extraFields) {
        return "{'apiVersion':'v1','kind':'Event','metadata':{'name':'" + name + "','namespace':'default'},"
                + "'involvedObject':{'namespace':'default'}" + extraFields + "}";
    }

    private java.util.List<String> eventNames() {
        return events
                .servedVersion()
                .storage()
                .cache()
                .list(events.servedVersion().storage().prefix())
                .objects()
                .stream()
                .map(each -> each.name())
                .toList();
    }

    private void advanceClock(Duration time) {
        now = now.plus(time);
    }
}
