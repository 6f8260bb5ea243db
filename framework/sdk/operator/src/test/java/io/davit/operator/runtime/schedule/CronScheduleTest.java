package io.davit.operator.runtime.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronScheduleTest {

    /** 2026-01-01 was a Thursday. */
    @ParameterizedTest(name = "{0} after {1} is {2}")
    @CsvSource({
        "* * * * *,      2026-01-01T00:00:00Z, 2026-01-01T00:01:00Z",
        "30 4 * * *,     2026-01-01T05:00:00Z, 2026-01-02T04:30:00Z",
        "0 0 13 * 5,     2026-01-01T00:00:00Z, 2026-01-02T00:00:00Z",
        "0 0 13 * 5,     2026-01-09T00:00:00Z, 2026-01-13T00:00:00Z",
        "*/20 8-9 * * mon, 2026-01-01T00:00:00Z, 2026-01-05T08:00:00Z",
        "@monthly,       2026-01-01T00:00:00Z, 2026-02-01T00:00:00Z",
        "@every 1h30m,   2026-01-01T00:00:00Z, 2026-01-01T01:30:00Z",
    })
    void knowsTheNextTime(String text, String after, String next) {
        assertThat(CronSchedule.parse(text, ZoneOffset.UTC).after(Instant.parse(after)))
                .contains(Instant.parse(next));
    }

    @Test
    void followsTheClockOfItsZone() {
        CronSchedule noon = CronSchedule.parse("0 12 * * *", ZoneId.of("Europe/Berlin"));

        assertThat(noon.after(Instant.parse("2026-03-28T12:00:00Z"))).contains(Instant.parse("2026-03-29T10:00:00Z"));
    }

    @Test
    void findsTheLatestOfManyMissedTimes() {
        CronSchedule minutes = CronSchedule.parse("*/5 * * * *", ZoneOffset.UTC);
        Instant now = Instant.parse("2026-06-01T12:03:00Z");

        assertThat(minutes.latest(Instant.parse("2025-01-01T00:00:00Z"), now))
                .contains(Instant.parse("2026-06-01T12:00:00Z"));
        assertThat(minutes.latest(Instant.parse("2026-06-01T12:00:00Z"), now)).isEmpty();
        assertThat(minutes.hasMoreThan(100, now.minusSeconds(101 * 300), now)).isTrue();
        assertThat(minutes.hasMoreThan(100, now.minusSeconds(99 * 300), now)).isFalse();
    }

    @Test
    void refusesWhatIsNoSchedule() {
        assertThatThrownBy(() -> CronSchedule.parse("every day", ZoneOffset.UTC))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("expected exactly 5 fields, found 2: [every, day]");
    }
}
