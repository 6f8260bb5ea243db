package io.davit.backup;

import static io.davit.operator.Resources.name;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.locations.FailureCause;
import io.davit.locations.retention.RunOwnership;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.locations.schedule.TimestampSuffix;
import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reconciles Backups: creates BackupRuns on schedule and deletes expired backups. */
@Operator
@RbacRule(apiGroups = "davit.io", resources = "backupruns", verbs = "delete")
public final class BackupController {

    private final RetentionTask retentionTask;
    private final BackupMetrics metrics;

    BackupController(RetentionTask retentionTask, BackupMetrics metrics) {
        this.retentionTask = retentionTask;
        this.metrics = metrics;
    }

    @Check
    void schedule(Backup backup) {
        BackupSchedules.parseSchedule(backup);
        BackupSchedules.parseTimeZone(backup);
    }

    /** Selects all runs in the namespace, because manually created ones have no labels. */
    @Related
    Selection<BackupRun> runs(Backup backup) {
        return Selection.all();
    }

    /** Returns the run that is due. Like the stored backups, runs outlive their Backup. */
    @Desired(keep = true, awaited = false)
    Optional<BackupRun> next(Backup backup, List<BackupRun> runs, Now now) {
        return BackupSchedules.evaluate(backup, runsOf(backup, runs), now)
                .flatMap(ScheduleDecision::start)
                .map(time -> {
                    BackupRun run = new BackupRun();
                    run.getMetadata().setName(name(backup, TimestampSuffix.format(time)));
                    run.setSpec(new BackupRun.Spec(new LocalObjectReference(name(backup)), time));
                    return run;
                });
    }

    /** Applies retention. It is also applied after each run; this covers policy changes and days without runs. */
    @External(keep = true, every = "1h")
    RunOwnership.ForeignRunsNotice retention(Backup backup, Progress<RunOwnership.ForeignRunsNotice> progress) {
        try {
            return retentionTask.applyRetention(backup);
        } catch (RuntimeException e) {
            throw FailureCause.of(e).toRequeueException(backup);
        }
    }

    @External(keep = true, every = "1h", awaited = false)
    void scrub(Backup backup, Progress<Void> background) {
        try {
            retentionTask.scrub(backup);
        } catch (RuntimeException e) {
            throw FailureCause.of(e).toRequeueException(backup);
        }
    }

    @Reported
    Optional<Condition> foreignRuns(Backup backup, Optional<RunOwnership.ForeignRunsNotice> retention) {
        return retention.flatMap(RunOwnership.ForeignRunsNotice::toCondition);
    }

    @Reported
    Backup.Status status(Backup backup, List<BackupRun> runs, Now now) {
        List<BackupRun> ownedRuns = runsOf(backup, runs);
        Backup.Status before = backup.getStatus();
        // A run that could not be created is still due: its time is recorded only once the BackupRun exists.
        Optional<ScheduleDecision> due = BackupSchedules.evaluate(backup, ownedRuns, now)
                .filter(each -> each.start().isEmpty());
        Backup.Status status = new Backup.Status(
                lastVerifiedTime(before, ownedRuns, now),
                due.flatMap(each -> BackupSchedules.lastHandledScheduleTime(backup, each))
                        .orElse(before == null ? null : before.lastScheduleTime()),
                backup.getSpec().suspend()
                        ? null
                        : nextScheduleTime(
                                backup,
                                due.map(ScheduleDecision::lastScheduleTime).orElse(now.instant()),
                                now),
                Math.toIntExact(ownedRuns.stream().filter(RunStatus::isVerified).count()),
                (before == null ? 0 : before.missedRuns())
                        + due.map(ScheduleDecision::missedCount).orElse(0L));
        metrics.updateGauges(backup, status, now.instant());
        return status;
    }

    private static @Nullable Instant nextScheduleTime(Backup backup, Instant since, Now now) {
        return BackupSchedules.parseSchedule(backup)
                .flatMap(schedule -> schedule.next(since, now.instant()))
                .orElse(null);
    }

    /** Returns the last verified time, even if its BackupRun was deleted. Future times are ignored as clock errors. */
    private static @Nullable Instant lastVerifiedTime(Backup.@Nullable Status before, List<BackupRun> runs, Now now) {
        return Stream.concat(
                        Stream.ofNullable(before).map(Backup.Status::lastVerifiedTime),
                        runs.stream()
                                .filter(RunStatus::isSuccessful)
                                .map(run -> run.getStatus().startTime()))
                .filter(Objects::nonNull)
                .filter(now::reached)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Reports the result of the latest finished run. */
    @Reported
    Optional<Condition> verified(Backup backup, List<BackupRun> runs) {
        return runsOf(backup, runs).stream()
                .filter(RunStatus::isFinished)
                .max(Comparator.comparing(run -> Instant.parse(run.getMetadata().getCreationTimestamp())))
                .map(run -> {
                    Condition condition = RunStatus.verifiedCondition(run.getStatus());
                    condition.setMessage("%s: %s".formatted(name(run), condition.getMessage()));
                    return condition;
                });
    }

    private static List<BackupRun> runsOf(Backup backup, List<BackupRun> runs) {
        return runs.stream()
                .filter(run -> run.getSpec().backupRef().getName().equals(name(backup)))
                .toList();
    }
}
