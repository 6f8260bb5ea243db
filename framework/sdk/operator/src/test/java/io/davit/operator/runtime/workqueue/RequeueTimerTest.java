package io.davit.operator.runtime.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.schedule.OperatorClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequeueTimerTest {

    private static final Instant START_TIME = Instant.parse("2026-01-01T00:00:00Z");

    private final OperatorClock clock = new OperatorClock(Clock.fixed(START_TIME, ZoneOffset.UTC));
    private final List<String> enqueuedKeys = new ArrayList<>();
    private final RequeueTimer<String> requeueTimer = new RequeueTimer<>(clock, enqueuedKeys::add);

    @Test
    void enqueuesWhenDue() {
        requeueTimer.schedule("late", START_TIME.plusSeconds(7200));
        requeueTimer.schedule("soon", START_TIME.plusSeconds(60));

        clock.advance(Duration.ofSeconds(59));
        assertThat(enqueuedKeys).isEmpty();

        clock.advance(Duration.ofSeconds(1));
        assertThat(enqueuedKeys).containsExactly("soon");

        clock.advance(Duration.ofHours(2));
        assertThat(enqueuedKeys).containsExactly("soon", "late");
    }

    @Test
    void keepsOneTimerPerResource() {
        requeueTimer.schedule("a", START_TIME.plusSeconds(10));
        requeueTimer.schedule("a", START_TIME.plusSeconds(20));
        requeueTimer.schedule("b", START_TIME.plusSeconds(10));
        requeueTimer.cancel("b");

        clock.advance(Duration.ofSeconds(10));
        assertThat(enqueuedKeys).isEmpty();

        clock.advance(Duration.ofSeconds(10));
        assertThat(enqueuedKeys).containsExactly("a");
    }

    @Test
    void backoffGrowsUpToTheMaximum() {
        Backoff<String> backoff = new Backoff<>(Duration.ofSeconds(1), Duration.ofSeconds(5), 2);

        assertThat(List.of(
                        backoff.nextDelay("a"), backoff.nextDelay("a"), backoff.nextDelay("a"), backoff.nextDelay("a")))
                .containsExactly(
                        Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(4), Duration.ofSeconds(5));
        assertThat(backoff.nextDelay("b")).isEqualTo(Duration.ofSeconds(1));

        backoff.reset("a");
        assertThat(backoff.nextDelay("a")).isEqualTo(Duration.ofSeconds(1));
    }
}
