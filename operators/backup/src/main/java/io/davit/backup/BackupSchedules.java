package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.model.cron.CronSchedule;
import io.davit.model.text.TimeZones;
import io.davit.operator.Now;
import io.davit.operator.Stalled;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses and evaluates the schedule of a Backup. */
final class BackupSchedules {

    private BackupSchedules() {}

    /**
     * @throws Stalled if the schedule is invalid
     */
    static Optional<CronSchedule> parseSchedule(Backup backup) {
        return parse(backup, "spec.schedule", backup.getSpec().schedule());
    }

    /** Parses a cron expression in the Backup's time zone. */
    static Optional<CronSchedule> parse(Backup backup, String field, @Nullable String expression) {
        if (expression == null) {
            return Optional.empty();
        }
        ZoneId zone = parseTimeZone(backup);
        try {
            return Optional.of(CronSchedule.parseExtended(expression, zone));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new Stalled(
                    "InvalidSchedule",
                    "%s: '%s' is not a cron expression such as '0 3 * * *': %s"
                            .formatted(field, expression, e.getMessage()));
        }
    }

    static ZoneId parseTimeZone(Backup backup) {
        String name = backup.getSpec().timeZone();
        try {
            return name == null ? ZoneOffset.UTC : TimeZones.ofNameOrOffset(name);
        } catch (DateTimeException e) {
            throw new Stalled(
                    "InvalidTimeZone", "spec.timeZone: '%s' is not a time zone such as Europe/Berlin".formatted(name));
        }
    }

    static boolean isValid(Backup backup) {
        try {
            parseTimeZone(backup);
            parseSchedule(backup);
            return true;
        } catch (Stalled e) {
            return false;
        }
    }

    /** Returns the schedule, unless it is suspended or invalid. */
    static Optional<CronSchedule> activeSchedule(Backup backup) {
        return backup.getSpec().suspend() || !isValid(backup) ? Optional.empty() : parseSchedule(backup);
    }

    /** Returns what is due now; empty without a schedule. */
    static Optional<ScheduleDecision> evaluate(Backup backup, List<BackupRun> runs, Now now) {
        Backup.Spec spec = backup.getSpec();
        ScheduleDecision.SchedulePolicy rules = new ScheduleDecision.SchedulePolicy(
                spec.suspend(), spec.concurrencyPolicy(), spec.startingDeadlineSeconds());
        return parseSchedule(backup)
                .map(schedule -> ScheduleDecision.evaluate(
                        rules,
                        schedule,
                        earliestScheduleTime(backup, now),
                        runs.stream()
                                .map(run -> run.getSpec().scheduledTime())
                                .filter(Objects::nonNull)
                                .toList(),
                        runs.stream().anyMatch(BackupSchedules::isInProgress),
                        now));
    }

    /** Like {@link #evaluate}, without the run that has yet to be created. */
    static Optional<ScheduleDecision> evaluateForStatus(Backup backup, List<BackupRun> runs, Now now) {
        return evaluate(backup, runs, now)
                .map(decision ->
                        decision.beforeStart(parseSchedule(backup).orElseThrow(), earliestScheduleTime(backup, now)));
    }

    /** Returns the time from which due runs are counted. A Backup whose schedule was just added has missed none. */
    private static Instant earliestScheduleTime(Backup backup, Now now) {
        Backup.Status status = backup.getStatus();
        if (status != null && status.lastScheduleTime() != null) {
            return status.lastScheduleTime();
        }
        return status != null && status.nextScheduleTime() == null
                ? now.instant().truncatedTo(ChronoUnit.SECONDS)
                : creationTime(backup);
    }

    static Instant creationTime(Backup backup) {
        return Instant.parse(backup.getMetadata().getCreationTimestamp());
    }

    /**
     * Returns the latest scheduled time that has been handled. Times before the Backup was created are ignored: with clock
     * skew, the creation time can be in the future.
     */
    static Optional<Instant> lastHandledScheduleTime(Backup backup, ScheduleDecision scheduleDecision) {
        return Optional.of(scheduleDecision.lastScheduleTime()).filter(last -> last.isAfter(creationTime(backup)));
    }

    static boolean isInProgress(BackupRun run) {
        return run.getMetadata().getDeletionTimestamp() == null && !RunStatus.isFinished(run);
    }
}
