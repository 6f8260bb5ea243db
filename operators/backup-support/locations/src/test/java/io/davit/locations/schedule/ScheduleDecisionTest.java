package io.davit.locations.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Backup.ConcurrencyPolicy;
import io.davit.locations.schedule.ScheduleDecision.SchedulePolicy;
import io.davit.model.cron.CronSchedule;
import io.davit.operator.Now;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleDecisionTest {

    private static final CronSchedule HOURLY_SCHEDULE = CronSchedule.parse("0 * * * *", ZoneOffset.UTC);

    private static Instant parseTime(String time) {
        return Instant.parse("2026-12-20T" + time + ":00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            too early               | Forbid  | false | -    | 09:00 | -           | false | 09:59 | -     | 09:00 | 0
            on time                 | Forbid  | false | -    | 09:00 | -           | false | 10:00 | 10:00 | 10:00 | 0
            started already         | Forbid  | false | -    | 09:00 | 10:00       | false | 10:05 | -     | 10:00 | 0
            three missed, one made  | Forbid  | false | -    | 09:00 | -           | false | 13:05 | 13:00 | 13:00 | 3
            of which one was made   | Forbid  | false | -    | 09:00 | 11:00       | false | 13:05 | 13:00 | 13:00 | 2
            another goes on         | Forbid  | false | -    | 09:00 | 10:00       | true  | 11:00 | -     | 10:00 | 0
            beside another          | Allow   | false | -    | 09:00 | 10:00       | true  | 11:00 | 11:00 | 11:00 | 0
            in place of another     | Replace | false | -    | 09:00 | 10:00       | true  | 11:00 | 11:00 | 11:00 | 0
            just in time            | Forbid  | false | 600  | 09:00 | -           | false | 10:10 | 10:00 | 10:00 | 0
            too late                | Forbid  | false | 600  | 09:00 | -           | false | 10:11 | -     | 10:00 | 1
            too late after another  | Forbid  | false | 600  | 09:00 | 10:00       | true  | 11:11 | -     | 11:00 | 1
            told by a wrong clock   | Forbid  | false | -    | 23:00 | -           | false | 13:05 | -     | 13:05 | 0
            made by a wrong clock   | Forbid  | false | -    | 12:30 | 23:00       | false | 13:05 | 13:00 | 13:00 | 0
            suspended               | Forbid  | true  | -    | 09:00 | -           | false | 13:05 | -     | 13:00 | 0
            """)
    void followsCronJobSemantics(
            String description,
            ConcurrencyPolicy policy,
            boolean suspend,
            @Nullable Long deadline,
            String previousScheduleTime,
            @Nullable String started,
            boolean busy,
            String now,
            @Nullable String start,
            String last,
            long missed) {
        List<Instant> runs = started == null
                ? List.of()
                : Arrays.stream(started.split(" "))
                        .map(ScheduleDecisionTest::parseTime)
                        .toList();

        ScheduleDecision scheduleDecision = ScheduleDecision.evaluate(
                new SchedulePolicy(suspend, policy, deadline),
                HOURLY_SCHEDULE,
                parseTime(previousScheduleTime),
                runs,
                busy,
                Now.at(parseTime(now)));

        assertThat(scheduleDecision.start().orElse(null))
                .as(description)
                .isEqualTo(start == null ? null : parseTime(start));
        assertThat(scheduleDecision.lastScheduleTime()).as(description).isEqualTo(parseTime(last));
        assertThat(scheduleDecision.missedCount()).as(description).isEqualTo(missed);
    }

    @Test
    void requeuesForTheNextRunAndTheDeadline() {
        Now early = Now.at(parseTime("09:30"));
        ScheduleDecision.evaluate(
                new SchedulePolicy(false, ConcurrencyPolicy.Forbid, 60L),
                HOURLY_SCHEDULE,
                parseTime("09:00"),
                List.of(),
                false,
                early);
        assertThat(early.next()).contains(parseTime("10:00"));

        Now busy = Now.at(parseTime("10:00"));
        ScheduleDecision.evaluate(
                new SchedulePolicy(false, ConcurrencyPolicy.Forbid, 60L),
                HOURLY_SCHEDULE,
                parseTime("09:00"),
                List.of(),
                true,
                busy);
        assertThat(busy.next()).contains(parseTime("10:01").plusSeconds(1));
    }

    /** Each time is started or missed once, even if a run cannot be created or the status cannot be written. */
    @Test
    void countsEachScheduledTimeOnce() {
        CronSchedule schedule = CronSchedule.parse("*/7 1-3 * * *", ZoneId.of("Europe/Berlin"));
        for (long seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Instant start = Instant.parse("2026-10-24T12:00:00Z"); // the night after has an hour twice
            Instant now = start;
            Instant previousScheduleTime = start;
            Set<Instant> started = new HashSet<>();
            long missed = 0;
            while (now.isBefore(start.plusSeconds(200_000))) {
                now = now.plusSeconds(random.nextInt(2000));
                ScheduleDecision scheduleDecision = ScheduleDecision.evaluate(
                        new SchedulePolicy(false, ConcurrencyPolicy.Forbid, random.nextBoolean() ? null : 300L),
                        schedule,
                        previousScheduleTime,
                        started,
                        random.nextInt(3) == 0,
                        Now.at(now));
                scheduleDecision
                        .start()
                        .filter(_ -> random.nextInt(3) != 0)
                        .ifPresent(time -> assertThat(started.add(time)).isTrue());
                if (random.nextInt(4) != 0) {
                    ScheduleDecision recorded = scheduleDecision.beforeStart(schedule, previousScheduleTime);
                    previousScheduleTime = recorded.lastScheduleTime();
                    missed += recorded.missedCount();
                }
            }
            ScheduleDecision last = ScheduleDecision.evaluate(
                    new SchedulePolicy(false, ConcurrencyPolicy.Forbid, 0L),
                    schedule,
                    previousScheduleTime,
                    started,
                    false,
                    Now.at(now));
            last.start().ifPresent(started::add);
            assertThat(started.size() + missed + last.missedCount())
                    .as("seed %d", seed)
                    .isEqualTo(schedule.count(start, last.lastScheduleTime(), 10_000));
        }
    }
}
