package io.davit.operator.runtime.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmsTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final OperatorClock clock = new OperatorClock(Clock.fixed(START, ZoneOffset.UTC));
    private final List<String> woken = new ArrayList<>();
    private final Alarms<String> alarms = new Alarms<>(clock, woken::add);

    @Test
    void ringsWhenTheTimeHasCome() {
        alarms.set("late", START.plusSeconds(7200));
        alarms.set("soon", START.plusSeconds(60));

        clock.advance(Duration.ofSeconds(59));
        assertThat(woken).isEmpty();

        clock.advance(Duration.ofSeconds(1));
        assertThat(woken).containsExactly("soon");

        clock.advance(Duration.ofHours(2));
        assertThat(woken).containsExactly("soon", "late");
    }

    @Test
    void aResourceHasOneAlarm() {
        alarms.set("a", START.plusSeconds(10));
        alarms.set("a", START.plusSeconds(20));
        alarms.set("b", START.plusSeconds(10));
        alarms.clear("b");

        clock.advance(Duration.ofSeconds(10));
        assertThat(woken).isEmpty();

        clock.advance(Duration.ofSeconds(10));
        assertThat(woken).containsExactly("a");
    }

    @Test
    void pausesGrowUntilTheLongest() {
        Backoff<String> backoff = new Backoff<>(Duration.ofSeconds(1), Duration.ofSeconds(5), 2);

        assertThat(List.of(backoff.next("a"), backoff.next("a"), backoff.next("a"), backoff.next("a")))
                .containsExactly(
                        Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(4), Duration.ofSeconds(5));
        assertThat(backoff.next("b")).isEqualTo(Duration.ofSeconds(1));

        backoff.reset("a");
        assertThat(backoff.next("a")).isEqualTo(Duration.ofSeconds(1));
    }
}
