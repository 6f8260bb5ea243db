package io.davit.locations.retention;

import io.davit.crds.backup.Backup;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.Verification;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The retention policy of a Backup. It is applied separately to all runs, to the verified ones, to the complete ones
 * and to the intact backups of each volume, and a run expires only if none of them keeps it. So neither damage nor a
 * failure ever makes a run expire earlier.
 *
 * @param keepLast how many of the newest backups to keep; null if there is no such rule
 * @param periods how many daily, weekly, monthly and yearly backups to keep; null if there is no such rule
 * @param zone the time zone of the periods
 * @param keepDays for how many days every backup is kept; null if there is no such rule
 */
public record RetentionPolicy(
        @Nullable Integer keepLast,
        Backup.@Nullable Gfs periods,
        ZoneId zone,
        @Nullable Integer keepDays) {

    /** How long an unverified run is kept at least, for troubleshooting. */
    private static final Duration UNVERIFIED_RETENTION = Duration.ofDays(7);

    /** The tolerated clock skew. Runs further in the future have a wrong timestamp, and count as the oldest. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

    public RetentionPolicy(@Nullable Integer newest, Backup.@Nullable Gfs periods, ZoneId zone) {
        this(newest, periods, zone, null);
    }

    public static RetentionPolicy of(Backup.Spec spec, ZoneId zone) {
        return new RetentionPolicy(spec.retention(), spec.gfs(), zone, spec.retentionDays());
    }

    /** Returns the backups that may be deleted. */
    public List<Run> expiredRuns(List<Run> runs, Instant now) {
        return expiredRuns(runs, List.of(), now);
    }

    /** @param volumes for each volume, tests whether a run has an intact backup of it */
    public List<Run> expiredRuns(List<Run> runs, List<Predicate<Run>> volumes, Instant now) {
        Instant latest = now.plus(MAX_CLOCK_SKEW);
        List<Run> newestFirst = runs.stream()
                .sorted(Comparator.comparing((Run run) -> run.started().isBefore(latest))
                        .thenComparing(Run::started)
                        .reversed())
                .toList();
        List<Run> verified = newestFirst.stream().filter(Run::isVerified).toList();
        if (verified.isEmpty() || (keepLast == null && periods == null && keepDays == null)) {
            return List.of();
        }
        List<Predicate<Run>> groups = new ArrayList<>(volumes);
        for (Predicate<Run> group :
                List.<Predicate<Run>>of(_ -> true, run -> run.verification().isPresent(), Run::isVerified)) {
            groups.add(group);
            groups.add(group.and(run -> !run.isPartial()));
        }
        Set<RunId> retained = new HashSet<>();
        groups.forEach(group ->
                retained.addAll(retainedRuns(newestFirst.stream().filter(group).toList())));
        Run last = verified.getFirst();
        return runs.stream()
                .filter(run -> !retained.contains(run.id()))
                .filter(run -> run.isVerified() || isUnverifiedAndExpired(run, last, now))
                .filter(run -> keepDays == null
                        || run.started().plus(Duration.ofDays(keepDays)).isBefore(now))
                .toList();
    }

    private Set<RunId> retainedRuns(List<Run> newestFirst) {
        Set<RunId> retained = new HashSet<>();
        newestFirst.stream().limit(keepLast == null ? 1 : Math.max(1, keepLast)).forEach(run -> retained.add(run.id()));
        newestFirst.stream().filter(RetentionPolicy::isComplete).findFirst().ifPresent(run -> retained.add(run.id()));
        if (periods != null) {
            retainPerPeriod(newestFirst, periods.daily(), day -> day, retained);
            retainPerPeriod(newestFirst, periods.weekly(), RetentionPolicy::startOfWeek, retained);
            retainPerPeriod(newestFirst, periods.monthly(), day -> day.withDayOfMonth(1), retained);
            retainPerPeriod(newestFirst, periods.yearly(), day -> day.withDayOfYear(1), retained);
        }
        return retained;
    }

    private static boolean isComplete(Run run) {
        return run.verification()
                .filter(result -> result.unrestorableCount() == 0)
                .isPresent();
    }

    private static LocalDate startOfWeek(LocalDate day) {
        return day.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
    }

    /** Keeps the newest backup from each of the most recent periods that have one. */
    private void retainPerPeriod(
            List<Run> newestFirst, int count, UnaryOperator<LocalDate> period, Set<RunId> retained) {
        Set<LocalDate> coveredPeriods = new HashSet<>();
        for (Run run : newestFirst) {
            LocalDate start = period.apply(LocalDate.ofInstant(run.started(), zone));
            if (!coveredPeriods.contains(start) && coveredPeriods.size() < count) {
                coveredPeriods.add(start);
                retained.add(run.id());
            }
        }
    }

    private static boolean isUnverifiedAndExpired(Run run, Run last, Instant now) {
        // Corruption can be found long after the run, and its files may still be recovered from a replica.
        Instant since = run.verification().map(Verification::time).orElse(run.completed());
        return run.started().isBefore(last.started())
                && since.plus(UNVERIFIED_RETENTION).isBefore(now);
    }
}
