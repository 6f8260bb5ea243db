package io.davit.locations.schedule;

import io.davit.crds.backup.Backup.ConcurrencyPolicy;
import io.davit.model.cron.CronSchedule;
import io.davit.operator.Now;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a schedule at the current time.
 *
 * @param start the scheduled time whose run should start now, if any
 * @param lastScheduleTime the latest scheduled time that has been handled: its run has started or never will
 * @param missedCount how many scheduled times have passed without a run since the last evaluation
 */
public record ScheduleDecision(Optional<Instant> start, Instant lastScheduleTime, long missedCount) {

    private static final int MAX_MISSED_COUNT = 10_000;

    /**
     * The settings of a schedule other than its cron expression.
     *
     * @param suspend whether the schedule is suspended
     * @param startingDeadlineSeconds how late a run may start; null for no limit
     */
    public record SchedulePolicy(
            boolean suspend,
            ConcurrencyPolicy concurrencyPolicy,
            @Nullable Long startingDeadlineSeconds) {}

    /**
     * Evaluates a schedule as the CronJob controller does: of several missed times, only the last is run, if its
     * deadline allows. Times that passed while the schedule was suspended are neither run nor counted as missed. Times
     * in the future come from a wrong clock and are ignored.
     *
     * @param previousScheduleTime the latest scheduled time that the previous evaluation handled
     * @param runs the scheduled times of the existing runs
     * @param runInProgress whether a run is in progress
     */
    public static ScheduleDecision evaluate(
            SchedulePolicy policy,
            CronSchedule schedule,
            Instant previousScheduleTime,
            Collection<Instant> runs,
            boolean runInProgress,
            Now now) {
        Instant since = now.reached(previousScheduleTime) ? previousScheduleTime : now.instant();
        List<Instant> started = runs.stream().filter(now::reached).toList();
        Instant lastHandledTime = Collections.max(
                Stream.concat(Stream.of(since), started.stream()).toList());
        schedule.next(lastHandledTime, now.instant()).ifPresent(now::reached);
        Optional<Instant> latest = schedule.latest(lastHandledTime, now.instant());
        if (policy.suspend()) {
            return new ScheduleDecision(Optional.empty(), latest.orElse(lastHandledTime), 0);
        }
        boolean late = latest.isPresent() && isPastDeadline(policy, latest.get(), now);
        boolean waits = runInProgress && policy.concurrencyPolicy() == ConcurrencyPolicy.Forbid;
        Optional<Instant> start = late || waits ? Optional.empty() : latest;
        Instant lastScheduleTime = late ? latest.get() : start.orElse(lastHandledTime);
        long created =
                started.stream().filter(time -> time.isAfter(since)).distinct().count() + (start.isPresent() ? 1 : 0);
        return new ScheduleDecision(
                start,
                lastScheduleTime,
                Math.max(0, schedule.count(since, lastScheduleTime, MAX_MISSED_COUNT) - created));
    }

    /**
     * Returns what a status may record. The run that should start now is still due, because it may not be created. The
     * earlier ones are missed either way.
     *
     * @param previousScheduleTime as given to {@link #evaluate}
     */
    public ScheduleDecision beforeStart(CronSchedule schedule, Instant previousScheduleTime) {
        return start.map(time -> new ScheduleDecision(
                        Optional.empty(),
                        schedule.latest(previousScheduleTime, time.minusSeconds(1))
                                .orElse(previousScheduleTime),
                        missedCount))
                .orElse(this);
    }

    private static boolean isPastDeadline(SchedulePolicy policy, Instant time, Now now) {
        return policy.startingDeadlineSeconds() != null
                && now.reached(time.plusSeconds(policy.startingDeadlineSeconds() + 1));
    }
}
