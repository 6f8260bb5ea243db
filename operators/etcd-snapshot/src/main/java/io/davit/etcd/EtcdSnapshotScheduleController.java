package io.davit.etcd;

import static io.davit.operator.Resources.name;

import io.davit.crds.backup.Backup.ConcurrencyPolicy;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.StorageStatus;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.crds.etcd.EtcdSnapshotSchedule;
import io.davit.etcd.DeltaRecorder.RecorderStatus;
import io.davit.etcd.SnapshotRetention.Contents;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.locations.health.Demand;
import io.davit.locations.health.LossDetector;
import io.davit.locations.health.PersistentFailures;
import io.davit.locations.health.SpecChanges;
import io.davit.locations.retention.RunOwnership;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.locations.schedule.TimestampSuffix;
import io.davit.model.cron.CronSchedule;
import io.davit.model.text.TimeZones;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Selection;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles EtcdSnapshotSchedules: creates an EtcdSnapshot on schedule or when change recording needs a new base, and
 * deletes expired ones.
 */
@Operator
@RbacRule(apiGroups = "davit.io", resources = "etcdsnapshots", verbs = "delete")
@RbacRule(apiGroups = "davit.io", resources = "etcdsnapshots", verbs = "connect", allNamespaces = true)
public final class EtcdSnapshotScheduleController {

    /** The delay after a failed snapshot. Transient failures have already been retried for an hour by then. */
    private static final Duration RETRY_DELAY = Duration.ofHours(1);

    /** The resync period. Every relevant change triggers a reconcile, so no polling is needed. */
    private static final Duration RESYNC_PERIOD = Duration.ofHours(1);

    private final DeltaRecorder deltaRecorder;
    private final SnapshotRetention retention;
    private final EtcdMetrics metrics;
    private final PersistentFailures locationFailures;

    EtcdSnapshotScheduleController(
            DeltaRecorder deltaRecorder,
            SnapshotRetention retention,
            EtcdMetrics metrics,
            PersistentFailures locationFailures) {
        this.locationFailures = locationFailures;
        this.deltaRecorder = deltaRecorder;
        this.retention = retention;
        this.metrics = metrics;
    }

    @Related
    Selection<EtcdSnapshot> snapshots(EtcdSnapshotSchedule schedule) {
        return Selection.all();
    }

    @Related
    Selection<BackupLocation> locations(EtcdSnapshotSchedule schedule) {
        return Selection.all();
    }

    /** Restarts the recording when the schedule or its location changes. */
    @External(keep = true, every = "1h")
    DeltaRecorder.Settings settings(EtcdSnapshotSchedule schedule, List<BackupLocation> locations) {
        DeltaRecorder.Settings settings = new DeltaRecorder.Settings(
                schedule.getSpec(),
                locations.stream()
                        .filter(location -> new LocalObjectReference(name(location))
                                .equals(schedule.getSpec().locationRef()))
                        .map(BackupLocation::getSpec)
                        .findFirst()
                        .orElse(null));
        deltaRecorder.configure(schedule, settings);
        return settings;
    }

    /** Stops the recordings, which outlive the calls of {@link #changes}. */
    void stopRecording() {
        deltaRecorder.close();
    }

    /**
     * Records every change until the settings change. A recording that is waiting for a snapshot starts when the
     * snapshots change.
     */
    @External(keep = true, every = "10s", endless = true)
    RecorderStatus changes(
            EtcdSnapshotSchedule schedule,
            List<EtcdSnapshot> snapshots,
            DeltaRecorder.Settings settings,
            Progress<RecorderStatus> progress)
            throws InterruptedException {
        return recordsChanges(schedule)
                ? deltaRecorder.recordChanges(schedule, settings, progress::report)
                : new RecorderStatus(null, null, null, "change recording is disabled");
    }

    /** Returns the snapshot that is due. EtcdSnapshots and their stored data outlive the schedule. */
    @Desired(keep = true, awaited = false)
    Optional<EtcdSnapshot> next(
            EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots, Optional<RecorderStatus> changes, Now now) {
        List<EtcdSnapshot> owned = snapshotsOf(schedule, snapshots);
        Optional<Instant> due = evaluateSchedule(schedule, owned, now).start();
        return due.or(() -> requiredSnapshotTime(schedule, owned, changes))
                .or(() -> initialSnapshotTime(schedule, owned))
                .map(time -> {
                    EtcdSnapshotSchedule.Spec spec = schedule.getSpec();
                    EtcdSnapshot snapshot = new EtcdSnapshot();
                    snapshot.getMetadata().setName(name(schedule, TimestampSuffix.format(time)));
                    snapshot.setSpec(new EtcdSnapshot.Spec(
                            spec.etcd(),
                            spec.locationRef(),
                            new LocalObjectReference(name(schedule)),
                            due.isPresent() ? time : null));
                    return snapshot;
                });
    }

    /**
     * Returns the time of the snapshot that lost changes require. One is needed immediately, unless recording can
     * continue from an existing one or the last one has just failed.
     */
    private static Optional<Instant> requiredSnapshotTime(
            EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots, Optional<RecorderStatus> changes) {
        return changes.map(RecorderStatus::snapshotNeededSince)
                .filter(since -> !schedule.getSpec().suspend()
                        && snapshots.stream().allMatch(snapshot -> isBefore(snapshot, since)));
    }

    /** Returns the time of the initial snapshot of the embedded store, which has no change recording to request one. */
    private static Optional<Instant> initialSnapshotTime(EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots) {
        boolean missing =
                schedule.getSpec().etcd() == null && !schedule.getSpec().suspend() && snapshots.isEmpty();
        return missing ? Optional.of(creationTime(schedule)) : Optional.empty();
    }

    /** Returns whether the schedule records changes, which is possible only for etcd. */
    private static boolean recordsChanges(EtcdSnapshotSchedule schedule) {
        return schedule.getSpec().keepChanges() && schedule.getSpec().etcd() != null;
    }

    private static boolean isBefore(EtcdSnapshot snapshot, Instant time) {
        return SnapshotStatus.finishTime(snapshot)
                .map(finishTime ->
                        SnapshotStatus.isVerified(snapshot) ? finishTime.plusSeconds(1) : finishTime.plus(RETRY_DELAY))
                .filter(time::isAfter)
                .isPresent();
    }

    @External(keep = true, every = "1h")
    void retention(EtcdSnapshotSchedule schedule, Progress<Void> background) {
        try {
            retention.applyRetention(schedule);
        } catch (RepositoryException | BackupException e) {
            throw FailureCause.of(e).toRequeueException(schedule);
        }
    }

    /** Changes with the result of any snapshot, but not with its progress. */
    @External(keep = true, every = "1d", awaited = false)
    Integer results(EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots) {
        return snapshotsOf(schedule, snapshots).stream()
                .filter(SnapshotStatus::isFinished)
                .map(snapshot -> snapshot.getMetadata().getUid() + SnapshotStatus.isVerified(snapshot))
                .toList()
                .hashCode();
    }

    @External(keep = true, every = "1h", awaited = false)
    Contents contents(EtcdSnapshotSchedule schedule, Integer results, Progress<Contents> background) {
        return locationFailures.attempt(schedule, () -> retention.readContents(schedule));
    }

    @Reported
    Optional<Condition> dataLost(EtcdSnapshotSchedule schedule, Optional<Contents> contents) {
        return storage(schedule, contents).flatMap(storage -> LossDetector.condition(schedule, storage));
    }

    @Reported
    Optional<Condition> storeChanged(EtcdSnapshotSchedule schedule, Optional<Contents> contents) {
        return contents.map(Contents::storeWarning)
                .map(warning -> new ConditionBuilder()
                        .withType("StoreChanged")
                        .withStatus("True")
                        .withReason("ReplacedOrShrunk")
                        .withMessage(warning)
                        .build());
    }

    /** Stalls a schedule that does not protect its data. Its snapshots continue. */
    @Reported
    Optional<Condition> health(
            EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots, Optional<Contents> contents, Now now) {
        locationFailures.requireNone(schedule);
        contents.ifPresent(each -> each.successors().requireNone());
        storage(schedule, contents).ifPresent(storage -> LossDetector.requireNoLostRuns(schedule, storage));
        Instant changed = Objects.requireNonNullElse(specChangeTime(schedule, now), Instant.MIN);
        lastFailure(schedule, snapshots)
                .filter(last -> SnapshotStatus.finishTime(last).orElseThrow().isAfter(changed))
                .ifPresent(last -> {
                    throw new Stalled("SnapshotFailed", describeFailure(last));
                });
        return Optional.empty();
    }

    private static Optional<StorageStatus> storage(EtcdSnapshotSchedule schedule, Optional<Contents> contents) {
        return contents.map(Contents::storage)
                .or(() -> Optional.ofNullable(schedule.getStatus()).map(EtcdSnapshotSchedule.Status::storage));
    }

    private static @Nullable Instant specChangeTime(EtcdSnapshotSchedule schedule, Now now) {
        return SpecChanges.lastChangeTime(
                schedule,
                schedule.getStatus() == null ? null : schedule.getStatus().specChangeTime(),
                now.instant());
    }

    @Reported
    Optional<Condition> foreignRuns(EtcdSnapshotSchedule schedule, Optional<Contents> contents) {
        return contents.map(Contents::foreignRuns).flatMap(RunOwnership.ForeignRunsNotice::toCondition);
    }

    /** Keeps the schedule {@code Ready} only while every change up to now can be restored. */
    @External(keep = true, every = "1h")
    void safety(EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots, RecorderStatus changes) {
        if (changes.snapshotNeededSince() != null) {
            throw new Waiting("SnapshotNeeded", changes.message()).retryAfter(RESYNC_PERIOD);
        }
        if (changes.failureReason() != null) {
            throw new Waiting(changes.failureReason(), changes.message()).retryAfter(RESYNC_PERIOD);
        }
        lastFailure(schedule, snapshots).ifPresent(last -> {
            throw new Waiting("SnapshotFailed", describeFailure(last)).retryAfter(RESYNC_PERIOD);
        });
    }

    /** Returns the latest finished snapshot if it has failed. */
    private static Optional<EtcdSnapshot> lastFailure(EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots) {
        return snapshotsOf(schedule, snapshots).stream()
                .filter(SnapshotStatus::isFinished)
                .max(Comparator.comparing(SnapshotStatus::startTime))
                .filter(last -> !SnapshotStatus.isVerified(last));
    }

    private static String describeFailure(EtcdSnapshot snapshot) {
        return "EtcdSnapshot %s failed: %s"
                .formatted(
                        name(snapshot),
                        SnapshotStatus.verifiedCondition(snapshot.getStatus()).getMessage());
    }

    @Reported
    EtcdSnapshotSchedule.Status status(
            EtcdSnapshotSchedule schedule,
            List<EtcdSnapshot> snapshots,
            Optional<Contents> contents,
            Optional<RecorderStatus> changes,
            Now now) {
        List<EtcdSnapshot> owned = snapshotsOf(schedule, snapshots);
        EtcdSnapshotSchedule.Status before = schedule.getStatus();
        Optional<CronSchedule> valid = validCron(schedule);
        Optional<CronSchedule> active = valid.filter(_ -> !schedule.getSpec().suspend());
        Optional<ScheduleDecision> due =
                valid.map(cron -> evaluateSchedule(schedule, owned, now).beforeStart(cron, lastScheduleTime(schedule)));
        EtcdSnapshotSchedule.Status status = new EtcdSnapshotSchedule.Status(
                lastVerifiedTime(before, contents, owned),
                due.map(ScheduleDecision::lastScheduleTime)
                        .filter(last -> !last.equals(creationTime(schedule)))
                        .orElse(before == null ? null : before.lastScheduleTime()),
                active.flatMap(times -> times.next(
                                due.map(ScheduleDecision::lastScheduleTime).orElse(now.instant()), now.instant()))
                        .orElse(null),
                changes.map(RecorderStatus::revision).orElse(before == null ? null : before.restorableRevision()),
                (before == null ? 0 : before.missedSnapshots())
                        + due.map(ScheduleDecision::missedCount).orElse(0L),
                storage(schedule, contents).orElse(null),
                specChangeTime(schedule, now));
        Demand demand =
                new Demand(active, creationTime(schedule), !owned.stream().allMatch(SnapshotStatus::isFinished));
        metrics.updateGauges(
                schedule,
                status,
                demand.overdue(status.lastVerifiedTime(), now),
                valid.isEmpty() || locationFailures.find(schedule).isPresent(),
                contents.map(Contents::storeWarning).isPresent());
        return status;
    }

    /** Reports whether every change up to now can be restored, and not only the snapshots. */
    @Reported
    Optional<Condition> changesKept(EtcdSnapshotSchedule schedule, Outcome<RecorderStatus> changes) {
        if (!recordsChanges(schedule)) {
            return Optional.empty();
        }
        return switch (changes) {
            case Outcome.Success<RecorderStatus>(RecorderStatus status)
            when status.snapshotNeededSince() != null ->
                changesKeptCondition("False", "SnapshotNeeded", status.message());
            case Outcome.Success<RecorderStatus>(RecorderStatus status) ->
                status.failureReason() == null
                        ? changesKeptCondition("True", "Following", status.message())
                        : changesKeptCondition("False", status.failureReason(), status.message());
            case Outcome.Failure<RecorderStatus> failure ->
                changesKeptCondition("Unknown", failure.reason(), failure.message());
            case Outcome.Pending<RecorderStatus> _, Outcome.Missing<RecorderStatus> _ ->
                changesKeptCondition("Unknown", "Starting", "change recording is starting");
        };
    }

    private static Optional<Condition> changesKeptCondition(String status, String reason, String message) {
        return Optional.of(new ConditionBuilder()
                .withType("ChangesKept")
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build());
    }

    /** Also counts the snapshots that have finished since the location was read. */
    private static @Nullable Instant lastVerifiedTime(
            EtcdSnapshotSchedule.@Nullable Status before, Optional<Contents> contents, List<EtcdSnapshot> snapshots) {
        Instant read = contents.map(Contents::time).orElse(Instant.MIN);
        return Stream.concat(
                        contents.isPresent()
                                ? contents.stream().map(Contents::lastVerifiedTime)
                                : Stream.ofNullable(before).map(EtcdSnapshotSchedule.Status::lastVerifiedTime),
                        snapshots.stream()
                                .filter(each -> SnapshotStatus.isVerified(each)
                                        && SnapshotStatus.finishTime(each)
                                                .filter(read::isAfter)
                                                .isEmpty())
                                .map(SnapshotStatus::startTime))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private static Instant creationTime(EtcdSnapshotSchedule schedule) {
        return Instant.parse(schedule.getMetadata().getCreationTimestamp());
    }

    private static Instant lastScheduleTime(EtcdSnapshotSchedule schedule) {
        EtcdSnapshotSchedule.Status status = schedule.getStatus();
        return status == null || status.lastScheduleTime() == null ? creationTime(schedule) : status.lastScheduleTime();
    }

    /** Evaluates the schedule as for Backups, allowing one snapshot at a time. */
    private static ScheduleDecision evaluateSchedule(
            EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots, Now now) {
        return ScheduleDecision.evaluate(
                new ScheduleDecision.SchedulePolicy(schedule.getSpec().suspend(), ConcurrencyPolicy.Forbid, null),
                parseCron(schedule),
                lastScheduleTime(schedule),
                snapshots.stream()
                        .map(snapshot -> snapshot.getSpec().scheduledTime())
                        .filter(Objects::nonNull)
                        .toList(),
                snapshots.stream().anyMatch(snapshot -> !SnapshotStatus.isFinished(snapshot)),
                now);
    }

    /** An invalid schedule stalls only {@link #next}, so that changes are still recorded and losses reported. */
    private static Optional<CronSchedule> validCron(EtcdSnapshotSchedule schedule) {
        try {
            return Optional.of(parseCron(schedule));
        } catch (Stalled e) {
            return Optional.empty();
        }
    }

    private static CronSchedule parseCron(EtcdSnapshotSchedule schedule) {
        String zone = schedule.getSpec().timeZone();
        try {
            return CronSchedule.parseExtended(
                    schedule.getSpec().schedule(), zone == null ? ZoneOffset.UTC : TimeZones.ofNameOrOffset(zone));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new Stalled(
                    "InvalidSchedule",
                    "spec.schedule must be a cron expression such as '0 * * * *', and spec.timeZone a time zone such as "
                            + "Europe/Berlin: " + e.getMessage());
        }
    }

    private static List<EtcdSnapshot> snapshotsOf(EtcdSnapshotSchedule schedule, List<EtcdSnapshot> snapshots) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.getSpec().scheduleRef() != null
                        && snapshot.getSpec().scheduleRef().getName().equals(name(schedule)))
                .toList();
    }
}
