package io.davit.model.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {

    /** A Thursday. */
    private static final Instant START_OF_2026 = Instant.parse("2026-01-01T00:00:00Z");

    private static CronSchedule parseInUtc(String expression) {
        return CronSchedule.parse(expression, ZoneOffset.UTC);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * * * *                   | 2026-01-01T00:01:00Z
            30 4 * * *                  | 2026-01-01T04:30:00Z
            50/5 * * * *                | 2026-01-01T00:50:00Z
            */9223372036854775807 * * * * | 2026-01-01T01:00:00Z
            0 0 13 * 5                  | 2026-01-02T00:00:00Z
            0 0 3 * 1                   | 2026-01-03T00:00:00Z
            0 0 * * */2                 | 2026-01-03T00:00:00Z
            0 0 * * */4                 | 2026-01-04T00:00:00Z
            0 0 */1 * 1                 | 2026-01-05T00:00:00Z
            0 0 ?,2 * 1                 | 2026-01-05T00:00:00Z
            0 0 */2 * 1                 | 2026-01-03T00:00:00Z
            0 0 1-31 * 1                | 2026-01-02T00:00:00Z
            */20 8-9 * JAN-mar mon      | 2026-01-05T08:00:00Z
            0 0 * * sun-sun             | 2026-01-04T00:00:00Z
            0 0 29 2 *                  | 2028-02-29T00:00:00Z
            @weekly                     | 2026-01-04T00:00:00Z
            @monthly                    | 2026-02-01T00:00:00Z
            @every 1h30m                | 2026-01-01T01:30:00Z
            @every 0.5m                 | 2026-01-01T00:00:30Z
            @every 2500ms               | 2026-01-01T00:00:02Z
            @every -1h                  | 2026-01-01T00:00:01Z
            TZ=Europe/Berlin 0 4 * * *  | 2026-01-01T03:00:00Z
            CRON_TZ=EST @daily          | 2026-01-01T05:00:00Z
            """)
    void computesTheNextTimeAsKubernetesDoes(String expression, Instant next) {
        assertThat(parseInUtc(expression).after(START_OF_2026)).contains(next);
        assertThat(CronSchedule.parseExtended(expression, ZoneOffset.UTC).after(START_OF_2026))
                .contains(next);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 0 * * 7       | 2026-01-04T00:00:00Z
            0 0 * * 7-2     | 2026-01-04T00:00:00Z
            0 0 * * SAT-SUN | 2026-01-03T00:00:00Z
            0 0 * * 1-7/6   | 2026-01-04T00:00:00Z
            0 0 L * *       | 2026-01-31T00:00:00Z
            0 0 L-3 * *     | 2026-01-28T00:00:00Z
            0 0 LW * *      | 2026-01-30T00:00:00Z
            0 0 4W * *      | 2026-01-05T00:00:00Z
            0 0 1W 8 *      | 2026-08-03T00:00:00Z
            0 0 * * 5L      | 2026-01-30T00:00:00Z
            0 0 ? * MON#2   | 2026-01-12T00:00:00Z
            @DAILY          | 2026-01-02T00:00:00Z
            """)
    void onlyParseExtendedAcceptsExtendedCronSyntax(String expression, Instant next) {
        assertThat(CronSchedule.parseExtended(expression, ZoneOffset.UTC).after(START_OF_2026))
                .contains(next);
        assertThatIllegalArgumentException().isThrownBy(() -> parseInUtc(expression));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 0 30 2 *", ", * * * *"})
    void returnsEmptyForScheduleThatNeverFires(String expression) {
        assertThat(parseInUtc(expression).after(START_OF_2026)).isEmpty();
        assertThat(parseInUtc(expression).latest(Instant.EPOCH, START_OF_2026)).isEmpty();
    }

    @Test
    void followsTheWallClockAcrossDaylightSavingTransitions() {
        CronSchedule schedule = CronSchedule.parse("30 2 * * *", ZoneId.of("Europe/Berlin"));

        assertThat(schedule.after(Instant.parse("2026-03-28T12:00:00Z")))
                .contains(Instant.parse("2026-03-30T00:30:00Z"));
        assertThat(schedule.after(Instant.parse("2026-10-25T00:30:00Z")))
                .contains(Instant.parse("2026-10-25T01:30:00Z"));
    }

    @Test
    void findsMostRecentMissedScheduleTime() {
        CronSchedule schedule = parseInUtc("*/5 * * * *");
        Instant now = Instant.parse("2026-06-01T12:03:00Z");

        assertThat(schedule.latest(START_OF_2026, now)).contains(Instant.parse("2026-06-01T12:00:00Z"));
        assertThat(schedule.latest(Instant.parse("2026-06-01T12:00:00Z"), now)).isEmpty();
        assertThat(schedule.count(now.minusSeconds(99 * 300), now, 100)).isEqualTo(99);
        assertThat(schedule.count(START_OF_2026, now, 100)).isEqualTo(100);
    }

    @Test
    void intervalsDoNotDrift() {
        CronSchedule schedule = parseInUtc("@every 1h");
        Instant now = Instant.parse("2026-01-01T05:20:07.5Z");

        assertThat(schedule.latest(START_OF_2026, now)).contains(Instant.parse("2026-01-01T05:00:00Z"));
        assertThat(schedule.next(START_OF_2026, now)).contains(Instant.parse("2026-01-01T06:00:00Z"));
        assertThat(schedule.latest(now, START_OF_2026)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''               | empty spec string
            * * * *          | expected exactly 5 fields, found 4: [* * * *]
            60 * * * *       | end of range (60) above maximum (59): 60
            * * 0 * *        | beginning of range (0) below minimum (1): 0
            5-1 * * * *      | beginning of range (5) beyond end of range (1): 5-1
            */0 * * * *      | step of range should be a positive number: */0
            1-2-3 * * * *    | too many hyphens: 1-2-3
            1/2/3 * * * *    | too many slashes: 1/2/3
            x * * * *        | failed to parse int from x: strconv.Atoi: parsing "x": invalid syntax
            @never           | unrecognized descriptor: @never
            @every 1d        | failed to parse duration @every 1d: time: unknown unit "d" in duration "1d"
            TZ=Mars @daily   | provided bad location Mars: unknown time zone Mars
            """)
    void rejectsInvalidSchedulesWithKubernetesMessages(String expression, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parseInUtc(expression))
                .withMessage(message);
    }
}
