package io.davit.locations.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Backup.Gfs;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.Verification;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;

class RetentionPolicyTest {

    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    /** @param timeAndMark such as {@code 2026-12-20T03:00}, with a {@code !} behind it if its test failed, and a {@code ?} if there was none */
    private static Run newRun(String timeAndMark) {
        char mark = timeAndMark.charAt(timeAndMark.length() - 1);
        String time = Character.isDigit(mark) ? timeAndMark : timeAndMark.substring(0, timeAndMark.length() - 1);
        return newRun(
                LocalDateTime.parse(time).toInstant(ZoneOffset.UTC), mark == '?' ? null : Boolean.valueOf(mark != '!'));
    }

    private static Run newRun(Instant time, @Nullable Boolean passed) {
        return new Run(
                new RunId("shop/nightly", time.toString()),
                time,
                time.plusSeconds(60),
                1,
                1,
                1,
                JsonNodeFactory.instance.objectNode(),
                Optional.ofNullable(passed).map(it -> new Verification(time, it, 1, "")));
    }

    private static String retainedRuns(RetentionPolicy policy, List<Run> runs, Instant now) {
        List<Run> expired = policy.expiredRuns(runs, now);
        return runs.stream()
                .filter(run -> !expired.contains(run))
                .map(run -> run.started().toString().substring(5, 13))
                .collect(Collectors.joining(" "));
    }

    @Test
    void keepsCompleteRunDespiteNewerPartialRuns() {
        List<Run> runs = IntStream.rangeClosed(11, 16)
                .mapToObj(day -> newRun("2026-12-%dT03:00".formatted(day)))
                .toList();
        runs.subList(3, 6)
                .forEach(run ->
                        run.metadata().putObject(Run.MISSING_METADATA_KEY).put("*.example.com", "unavailable"));

        assertThat(retainedRuns(new RetentionPolicy(2, null, ZoneOffset.UTC), runs, NOW))
                .isEqualTo("12-12T03 12-13T03 12-15T03 12-16T03");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the newest      | 2 | 2026-12-17T03:00 2026-12-18T03:00 2026-12-19T03:00           | 12-18T03 12-19T03
            a failed one    | 2 | 2026-12-17T03:00 2026-12-18T03:00 2026-12-19T03:00!          | 12-17T03 12-18T03 12-19T03
            only failed     | 1 | 2026-11-17T03:00! 2026-11-18T03:00!                          | 11-17T03 11-18T03
            the last good   | 1 | 2026-10-17T03:00 2026-12-18T03:00! 2026-12-19T03:00?         | 10-17T03 12-18T03 12-19T03
            old doubts      | 1 | 2026-10-17T03:00! 2026-10-18T03:00? 2026-12-19T03:00         | 12-19T03
            a clock ahead   | 1 | 2031-01-01T03:00 2026-12-18T03:00 2026-12-19T03:00           | 12-19T03
            damaged, wanted | 3 | 2026-10-17T03:00! 2026-10-18T03:00? 2026-12-19T03:00         | 10-17T03 10-18T03 12-19T03
            fresh doubts    | 1 | 2026-12-17T03:00! 2026-12-18T03:00? 2026-12-19T03:00         | 12-17T03 12-18T03 12-19T03
            """)
    void unverifiedRunsNeitherDisplaceOthersNorExpireEarly(
            String description, int keepLast, String runs, String expectedRetained) {
        RetentionPolicy policy = new RetentionPolicy(keepLast, null, ZoneOffset.UTC);
        assertThat(retainedRuns(
                        policy,
                        Arrays.stream(runs.split(" "))
                                .map(RetentionPolicyTest::newRun)
                                .toList(),
                        NOW))
                .as(description)
                .isEqualTo(expectedRetained);
    }

    @Test
    void keepsCompleteRunDespiteNewerPartlyRestorableRuns() {
        List<Run> runs = List.of(
                newRun("2026-12-16T03:00"),
                newRun("2026-12-17T03:00"),
                partlyRestorableRun("2026-12-18T03:00"),
                partlyRestorableRun("2026-12-19T03:00"));
        assertThat(retainedRuns(new RetentionPolicy(1, null, ZoneOffset.UTC), runs, NOW))
                .isEqualTo("12-17T03 12-19T03");
    }

    private static Run partlyRestorableRun(String time) {
        Run run = newRun(time);
        Verification result = new Verification(run.started(), true, 2, "", 1, List.of());
        return new Run(run.id(), run.started(), run.completed(), 2, 1, 1, run.metadata(), Optional.of(result));
    }

    @Test
    void keepsAllRunsWithoutRules() {
        assertThat(new RetentionPolicy(null, null, ZoneOffset.UTC)
                        .expiredRuns(List.of(newRun("2020-01-01T00:00"), newRun("2026-01-01T00:00")), NOW))
                .isEmpty();
    }

    @Test
    void keepsOneRunPerPeriod() {
        List<Run> daily = IntStream.range(0, 800)
                .mapToObj(day -> newRun(NOW.minus(Duration.ofDays(799L - day)), true))
                .toList();
        assertThat(retainedRuns(new RetentionPolicy(null, new Gfs(3, 2, 3, 2), ZoneOffset.UTC), daily, NOW))
                .isEqualTo("12-31T12 10-31T12 11-30T12 12-13T12 12-18T12 12-19T12 12-20T12");
    }

    /** 23:30 in London is the next day in Berlin. */
    @Test
    void countsDaysInTheTimeZone() {
        List<Run> runs = List.of(newRun("2026-12-18T23:30"), newRun("2026-12-19T12:00"), newRun("2026-12-19T22:30"));
        Gfs days = new Gfs(2, 0, 0, 0);
        assertThat(retainedRuns(new RetentionPolicy(null, days, ZoneOffset.UTC), runs, NOW))
                .isEqualTo("12-18T23 12-19T22");
        assertThat(retainedRuns(new RetentionPolicy(null, days, ZoneId.of("Europe/Berlin")), runs, NOW))
                .isEqualTo("12-19T22");
    }

    /** Whatever the rules are, and however often they are applied while runs come and fail. */
    @Test
    void keepsNewestVerifiedRunUnderRandomPolicies() {
        for (long seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            RetentionPolicy policy = new RetentionPolicy(
                    random.nextBoolean() ? null : 1 + random.nextInt(4),
                    random.nextInt(3) == 0
                            ? null
                            : new Gfs(random.nextInt(5), random.nextInt(4), random.nextInt(3), random.nextInt(2)),
                    ZoneId.of("America/New_York"));
            List<Run> runs = new ArrayList<>();
            Instant now = NOW;
            for (int i = 0; i < 60; i++) {
                now = now.plus(Duration.ofMinutes(random.nextInt(3000)));
                runs.add(newRun(now, random.nextInt(4) == 0 ? null : Boolean.valueOf(random.nextInt(4) != 0)));
                Optional<Run> lastGood =
                        runs.reversed().stream().filter(Run::isVerified).findFirst();
                long verified = runs.stream().filter(Run::isVerified).count();

                runs.removeAll(policy.expiredRuns(runs, now));

                assertThat(runs)
                        .as("seed %d", seed)
                        .containsAll(lastGood.stream().toList());
                assertThat(runs.stream().filter(Run::isVerified).count())
                        .as("seed %d", seed)
                        .isGreaterThanOrEqualTo(Math.min(verified, policy.keepLast() == null ? 1 : policy.keepLast()));
                assertThat(policy.expiredRuns(runs, now)).as("seed %d", seed).isEmpty();
            }
        }
    }

    @Test
    void expiresByAgeButKeepsTheNewestRun() {
        List<Run> runs = List.of(newRun("2026-12-17T03:00"), newRun("2026-12-18T03:00"), newRun("2026-12-19T03:00"));
        RetentionPolicy threeDays = new RetentionPolicy(null, null, ZoneOffset.UTC, 3);

        assertThat(retainedRuns(threeDays, runs, NOW)).isEqualTo("12-18T03 12-19T03");
        assertThat(retainedRuns(threeDays, runs, NOW.plus(Duration.ofDays(100))))
                .isEqualTo("12-19T03");
        assertThat(new RetentionPolicy(3, null, ZoneOffset.UTC, 1).expiredRuns(runs, NOW))
                .isEmpty();
    }
}
