package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.locations.health.Demand;
import io.davit.locations.health.SpecChanges;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.model.cron.CronSchedule;
import io.davit.operator.Now;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of a Backup, and what its metrics need beyond that.
 *
 * @param volumes all volumes, of which the status lists only some
 * @param blocked whether no run can succeed, because the schedule is invalid or the location is unusable
 * @param bytes the size of the latest successful run
 */
record BackupHealth(
        Backup.Status status,
        List<Backup.VolumeStatus> volumes,
        Demand demand,
        Demand drillDemand,
        boolean blocked,
        Optional<Long> bytes) {

    private static final int MAX_LISTED_VOLUMES = 100;

    /** @param contents empty if the location has not been read since the operator started */
    static BackupHealth of(
            Backup backup,
            List<BackupRun> runs,
            List<Restore> restores,
            Optional<LocationContents> contents,
            boolean locationUnusable,
            Now now) {
        Backup.Status before =
                Objects.requireNonNullElse(backup.getStatus(), new Backup.Status(null, null, null, 0, 0));
        boolean valid = BackupSchedules.isValid(backup);
        LocationContents known = contents.orElseGet(() -> LocationContents.recordedIn(before));
        Optional<ScheduleDecision> due =
                valid ? BackupSchedules.evaluateForStatus(backup, runs, now) : Optional.empty();
        Optional<CronSchedule> schedule = BackupSchedules.activeSchedule(backup);
        Backup.Status status = new Backup.Status(
                lastVerifiedTime(known.storage() == null ? LocationContents.recordedIn(before) : known, runs, now),
                due.flatMap(each -> BackupSchedules.lastHandledScheduleTime(backup, each))
                        .orElse(before.lastScheduleTime()),
                schedule.flatMap(times -> times.next(
                                due.map(ScheduleDecision::lastScheduleTime).orElse(now.instant()), now.instant()))
                        .orElse(null),
                Math.toIntExact(runs.stream().filter(RunStatus::isVerified).count()),
                before.missedRuns() + due.map(ScheduleDecision::missedCount).orElse(0L),
                known.storage(),
                known.volumes().stream().limit(MAX_LISTED_VOLUMES).toList(),
                Drills.status(backup, runs.stream().anyMatch(RunStatus::isVerified), restores, now)
                        .orElse(null),
                SpecChanges.lastChangeTime(backup, before.specChangeTime(), now.instant()));
        return new BackupHealth(
                status,
                known.volumes(),
                new Demand(
                        schedule,
                        BackupSchedules.creationTime(backup),
                        runs.stream().anyMatch(BackupSchedules::isInProgress)),
                Drills.demand(backup, restores, now),
                !valid || locationUnusable,
                runs.stream()
                        .filter(RunStatus::isSuccessful)
                        .max(Comparator.comparing(RunStatus::endTime))
                        .map(run -> run.getStatus().bytes()));
    }

    /** Also counts the runs that have finished since the location was read. Future times are ignored as clock errors. */
    private static @Nullable Instant lastVerifiedTime(LocationContents contents, List<BackupRun> runs, Now now) {
        return Stream.concat(
                        Stream.ofNullable(contents.lastVerifiedTime()),
                        runs.stream()
                                .filter(run -> RunStatus.isSuccessful(run)
                                        && !RunStatus.endTime(run).isBefore(contents.time()))
                                .map(run -> run.getStatus().startTime()))
                .filter(Objects::nonNull)
                .filter(now::reached)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }
}
