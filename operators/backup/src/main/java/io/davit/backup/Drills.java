package io.davit.backup;

import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Drill;
import io.davit.crds.backup.DrillSchedule;
import io.davit.crds.backup.Restore;
import io.davit.locations.health.Demand;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.locations.schedule.TimestampSuffix;
import io.davit.model.cron.CronSchedule;
import io.davit.operator.Now;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Schedules the drills of a Backup as Restores, and summarizes their results.
 *
 * <p>A Restore already has retries, a deadline, an admission policy and protection from retention. Each is also a dry
 * run, so a release that does not know drills creates nothing.
 */
final class Drills {

    private static final String SCHEDULED_TIME_ANNOTATION = "davit.io/drill-time";
    private static final int DEFAULT_DEADLINE_SECONDS = 14_400;
    private static final int HISTORY_LIMIT = 3;

    private Drills() {}

    /**
     * Returns the drill that is due.
     *
     * @throws Stalled if the schedule is invalid
     */
    static Optional<Restore> next(Backup backup, List<Restore> restores, Now now) {
        return parseSchedule(backup)
                .flatMap(_ -> evaluate(backup, restores, now))
                .flatMap(ScheduleDecision::start)
                .map(time -> newRestore(backup, time));
    }

    private static Restore newRestore(Backup backup, Instant time) {
        DrillSchedule drill = Objects.requireNonNull(backup.getSpec().drill());
        Restore restore = new Restore();
        restore.getMetadata().setName(Resources.name(backup, "drill-" + TimestampSuffix.format(time)));
        restore.getMetadata().setAnnotations(Map.of(SCHEDULED_TIME_ANNOTATION, Long.toString(time.getEpochSecond())));
        restore.setSpec(new RestoreSpecBuilder(Resources.name(backup))
                .location(backup.getSpec().locationRef())
                .namespaces(List.of(drill.sourceNamespace()), Map.of(drill.sourceNamespace(), drill.scratchNamespace()))
                .storageClassMapping(drill.storageClassMapping())
                .exclude(drill.excludedResources())
                .drill(
                        new Drill(drill.checks()),
                        Objects.requireNonNullElse(drill.activeDeadlineSeconds(), DEFAULT_DEADLINE_SECONDS))
                .build());
        return restore;
    }

    /** Returns empty without drills, and until there is a run to restore. */
    static Optional<DrillSchedule.Status> status(Backup backup, boolean hasRuns, List<Restore> restores, Now now) {
        if (backup.getSpec().drill() == null) {
            return Optional.empty();
        }
        DrillSchedule.Status before = recordedStatus(backup).orElse(null);
        if (before == null) {
            Instant time = now.instant().truncatedTo(ChronoUnit.SECONDS);
            return !hasRuns ? Optional.empty() : Optional.of(new DrillSchedule.Status(time, time, null, null, null));
        }
        Instant scheduled = evaluate(backup, restores, now)
                .filter(due -> due.start().isEmpty())
                .map(ScheduleDecision::lastScheduleTime)
                .orElse(before.lastScheduleTime());
        return Optional.of(drillsOf(backup, restores)
                .filter(drill -> RestoreTask.isFinished(drill) && failure(drill).isEmpty())
                .findFirst()
                .map(drill -> {
                    Instant end = Objects.requireNonNull(drill.getStatus().completionTime());
                    return new DrillSchedule.Status(
                            before.enabledTime(),
                            scheduled,
                            end,
                            Duration.between(Instant.parse(drill.getMetadata().getCreationTimestamp()), end)
                                    .toSeconds(),
                            drill.getStatus().run());
                })
                .orElse(new DrillSchedule.Status(
                        before.enabledTime(),
                        scheduled,
                        before.lastSuccessTime(),
                        before.lastSuccessSeconds(),
                        before.lastSuccessRun())));
    }

    /** Returns the result of the latest finished drill. */
    static Optional<Condition> condition(Backup backup, List<Restore> restores) {
        return drillsOf(backup, restores)
                .filter(drill -> backup.getSpec().drill() != null && RestoreTask.isFinished(drill))
                .findFirst()
                .map(drill -> {
                    Optional<String> failure = failure(drill);
                    return new ConditionBuilder()
                            .withType("Drilled")
                            .withStatus(failure.isEmpty() ? "True" : "False")
                            .withReason(failure.isEmpty() ? "Passed" : "Failed")
                            .withMessage("Restore %s: %s"
                                    .formatted(
                                            Resources.name(drill),
                                            failure.orElse(drill.getStatus().progress())))
                            .build();
                });
    }

    static Demand demand(Backup backup, List<Restore> restores, Now now) {
        return new Demand(
                validSchedule(backup).filter(_ -> !backup.getSpec().suspend()),
                recordedStatus(backup).map(DrillSchedule.Status::enabledTime).orElse(now.instant()),
                isRunning(backup, restores));
    }

    /** Returns the finished drills beyond the history limit. */
    static List<Restore> expired(Backup backup, List<Restore> restores) {
        return drillsOf(backup, restores)
                .filter(RestoreTask::isFinished)
                .skip(HISTORY_LIMIT)
                .toList();
    }

    private static Optional<String> failure(Restore drill) {
        return RestoreTask.findFailure(drill.getStatus()).map(Stalled::getMessage);
    }

    private static Optional<ScheduleDecision> evaluate(Backup backup, List<Restore> restores, Now now) {
        return validSchedule(backup)
                .map(schedule -> ScheduleDecision.evaluate(
                        new ScheduleDecision.SchedulePolicy(
                                backup.getSpec().suspend(), Backup.ConcurrencyPolicy.Forbid, null),
                        schedule,
                        recordedStatus(backup)
                                .map(DrillSchedule.Status::lastScheduleTime)
                                .orElse(now.instant()),
                        drillsOf(backup, restores).map(Drills::scheduledTime).toList(),
                        isRunning(backup, restores),
                        now));
    }

    private static Optional<DrillSchedule.Status> recordedStatus(Backup backup) {
        return Optional.ofNullable(backup.getStatus()).map(Backup.Status::drill);
    }

    private static Optional<CronSchedule> parseSchedule(Backup backup) {
        return Optional.ofNullable(backup.getSpec().drill())
                .flatMap(drill -> BackupSchedules.parse(backup, "spec.drill.schedule", drill.schedule()));
    }

    private static Optional<CronSchedule> validSchedule(Backup backup) {
        try {
            return parseSchedule(backup);
        } catch (Stalled reportedByNext) {
            return Optional.empty();
        }
    }

    private static boolean isRunning(Backup backup, List<Restore> restores) {
        return !drillsOf(backup, restores).allMatch(RestoreTask::isFinished);
    }

    /** Returns the scheduled drills, newest first. */
    private static Stream<Restore> drillsOf(Backup backup, List<Restore> restores) {
        return restores.stream()
                .filter(each -> each.getMetadata()
                                .getAnnotations()
                                .getOrDefault(SCHEDULED_TIME_ANNOTATION, "")
                                .matches("[0-9]{1,12}")
                        && each.getSpec().drill() != null
                        && each.getSpec().backup().equals(Resources.name(backup)))
                .sorted(Comparator.comparing(Drills::scheduledTime).reversed());
    }

    private static Instant scheduledTime(Restore drill) {
        return Instant.ofEpochSecond(
                Long.parseLong(drill.getMetadata().getAnnotations().getOrDefault(SCHEDULED_TIME_ANNOTATION, "")));
    }
}
