package io.davit.backup;

import static io.davit.operator.Resources.name;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.StorageStatus;
import io.davit.locations.FailureCause;
import io.davit.locations.health.LossDetector;
import io.davit.locations.health.PersistentFailures;
import io.davit.locations.health.SpecChanges;
import io.davit.locations.retention.RunOwnership;
import io.davit.locations.retention.Successors;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.locations.schedule.TimestampSuffix;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Selection;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Reconciles Backups: creates BackupRuns and drills on schedule, deletes expired backups, and reports what the location
 * holds.
 */
@Operator
@RbacRule(
        apiGroups = "davit.io",
        resources = {"backupruns", "restores"},
        verbs = "delete")
public final class BackupController {

    private final RetentionTask retentionTask;
    private final BackupMetrics metrics;
    private final PersistentFailures locationFailures;

    BackupController(RetentionTask retentionTask, BackupMetrics metrics, PersistentFailures locationFailures) {
        this.locationFailures = locationFailures;
        this.retentionTask = retentionTask;
        this.metrics = metrics;
    }

    @Related
    Selection<Restore> restores(Backup backup) {
        return Selection.all();
    }

    /** Selects all runs in the namespace, because manually created ones have no labels. */
    @Related
    Selection<BackupRun> runs(Backup backup) {
        return Selection.all();
    }

    /**
     * Returns the run that is due. Like the stored backups, runs outlive their Backup. An invalid schedule stalls only
     * this method, so that the location is still watched.
     */
    @Desired(keep = true, awaited = false)
    Optional<BackupRun> next(Backup backup, List<BackupRun> runs, Now now) {
        BackupSchedules.parseTimeZone(backup);
        return BackupSchedules.evaluate(backup, runsOf(backup, runs), now)
                .flatMap(ScheduleDecision::start)
                .map(time -> {
                    BackupRun run = new BackupRun();
                    run.getMetadata().setName(name(backup, TimestampSuffix.format(time)));
                    run.setSpec(new BackupRun.Spec(new LocalObjectReference(name(backup)), time));
                    return run;
                });
    }

    @Desired(keep = true, awaited = false)
    Optional<Restore> drill(Backup backup, List<Restore> restores, Now now) {
        return Drills.next(backup, restores, now);
    }

    /** Changes with the result of any run, but not with its progress. */
    @External(keep = true, every = "1d", awaited = false)
    Integer results(Backup backup, List<BackupRun> runs) {
        return runsOf(backup, runs).stream()
                .filter(RunStatus::isFinished)
                .map(run -> run.getMetadata().getUid() + RunStatus.isVerified(run))
                .toList()
                .hashCode();
    }

    @External(keep = true, every = "1h", awaited = false)
    LocationContents contents(Backup backup, Integer results, Progress<LocationContents> background) {
        return locationFailures.attempt(backup, () -> retentionTask.readContents(backup));
    }

    /** Changes every minute while another cluster uses the series, and so may take it over. */
    @Derived
    Instant takeoverCheck(Backup backup, LocationContents contents, Now now) {
        Instant next = now.instant().truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
        return contents.isShared() && !now.reached(next) ? next : Instant.EPOCH;
    }

    /** Finds a takeover sooner than the next reading of the contents. */
    @External(keep = true, every = "1d", awaited = false)
    Successors successors(
            Backup backup, LocationContents contents, Instant takeoverCheck, Progress<Successors> background) {
        try {
            return contents.isShared()
                    ? retentionTask.readSuccessors(backup, contents.successors().cluster())
                    : Successors.NONE;
        } catch (RuntimeException e) {
            throw FailureCause.of(e).toRequeueException(backup);
        }
    }

    /** Applies retention. It is also applied after each run; this covers policy changes and days without runs. */
    @External(keep = true, every = "1h")
    void retention(Backup backup, Progress<Void> background) {
        try {
            retentionTask.applyRetention(backup);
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
    Optional<Condition> foreignRuns(Backup backup, Optional<LocationContents> contents) {
        return contents.map(LocationContents::foreignRuns).flatMap(RunOwnership.ForeignRunsNotice::toCondition);
    }

    @Reported
    Backup.Status status(
            Backup backup, List<BackupRun> runs, List<Restore> restores, Optional<LocationContents> contents, Now now) {
        BackupHealth health = BackupHealth.of(
                backup,
                runsOf(backup, runs),
                restores,
                contents,
                locationFailures.find(backup).isPresent(),
                now);
        metrics.updateGauges(backup, health, now);
        return health.status();
    }

    /** Stalls a Backup that does not protect its data. Its runs continue. */
    @Reported
    Optional<Condition> health(
            Backup backup,
            List<BackupRun> runs,
            Optional<LocationContents> contents,
            Optional<Successors> successors,
            Now now) {
        locationFailures.requireNone(backup);
        successors.ifPresent(Successors::requireNone);
        storage(backup, contents).ifPresent(storage -> LossDetector.requireNoLostRuns(backup, storage));
        Instant changed = SpecChanges.lastChangeTime(
                backup, backup.getStatus() == null ? null : backup.getStatus().specChangeTime(), now.instant());
        lastFinished(backup, runs)
                .filter(run -> changed == null || RunStatus.endTime(run).isAfter(changed))
                .ifPresent(BackupController::requireComplete);
        return Optional.empty();
    }

    private static void requireComplete(BackupRun run) {
        Condition verified = verifiedCondition(run);
        if (verified.getStatus().equals("False")) {
            throw new Stalled("RunFailed", verified.getMessage());
        }
        List<BackupRun.MissingResource> missing =
                Objects.requireNonNullElse(run.getStatus().missing(), List.of());
        if (!missing.isEmpty()) {
            throw new Stalled(
                    "RunPartial",
                    "%s is partial, so no complete run expires. It lacks %s%s: %s"
                            .formatted(
                                    name(run),
                                    missing.getFirst().resource(),
                                    missing.size() > 1 ? " and %d more".formatted(missing.size() - 1) : "",
                                    missing.getFirst().cause()));
        }
    }

    @Reported
    Optional<Condition> dataLost(Backup backup, Optional<LocationContents> contents) {
        return storage(backup, contents).flatMap(storage -> LossDetector.condition(backup, storage));
    }

    @Reported
    Optional<Condition> drilled(Backup backup, List<Restore> restores) {
        return Drills.condition(backup, restores);
    }

    /** Reports the result of the latest finished run. */
    @Reported
    Optional<Condition> verified(Backup backup, List<BackupRun> runs) {
        return lastFinished(backup, runs).map(BackupController::verifiedCondition);
    }

    private static Optional<StorageStatus> storage(Backup backup, Optional<LocationContents> contents) {
        return contents.or(() -> Optional.ofNullable(backup.getStatus()).map(LocationContents::recordedIn))
                .map(LocationContents::storage);
    }

    private static Optional<BackupRun> lastFinished(Backup backup, List<BackupRun> runs) {
        return runsOf(backup, runs).stream()
                .filter(RunStatus::isFinished)
                .max(Comparator.comparing((BackupRun run) ->
                                Instant.parse(run.getMetadata().getCreationTimestamp()))
                        .thenComparing(RunStatus::isSuccessful));
    }

    private static Condition verifiedCondition(BackupRun run) {
        Condition condition = RunStatus.verifiedCondition(run.getStatus());
        condition.setMessage("%s: %s".formatted(name(run), condition.getMessage()));
        return condition;
    }

    private static List<BackupRun> runsOf(Backup backup, List<BackupRun> runs) {
        return runs.stream()
                .filter(run -> run.getSpec().backupRef().getName().equals(name(backup)))
                .toList();
    }
}
