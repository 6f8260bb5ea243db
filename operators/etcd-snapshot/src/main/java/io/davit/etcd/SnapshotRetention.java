package io.davit.etcd;

import io.davit.crds.backup.StorageStatus;
import io.davit.crds.backup.Takeover;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.crds.etcd.EtcdSnapshotSchedule;
import io.davit.etcd.change.ChangeLog;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.etcd.repository.SnapshotSeries;
import io.davit.etcd.repository.StoreChange;
import io.davit.etcd.repository.Takeovers;
import io.davit.locations.KeyedLock;
import io.davit.locations.health.LossDetector;
import io.davit.locations.location.KnownRuns;
import io.davit.locations.location.LocationResolver;
import io.davit.locations.retention.RetentionPolicy;
import io.davit.locations.retention.RunOwnership;
import io.davit.locations.retention.Successors;
import io.davit.locations.retention.TakeoverLog;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a schedule's retention policy: deletes expired snapshots and unneeded changes. The newest verified snapshot
 * is always kept.
 */
final class SnapshotRetention {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRetention.class);

    private static final int FAILED_HISTORY_LIMIT = 10;

    private final ClusterClient api;
    private final LocationResolver locationResolver;
    private final Semaphore snapshotReadPermit;
    private final InstantSource clock;

    /** Keeps a snapshot that is being deleted from counting as lost. */
    private final KeyedLock seriesLock = new KeyedLock();

    /**
     * @param snapshotReadPermit serializes the tasks that read entire snapshots or change logs
     */
    SnapshotRetention(
            ClusterClient api, LocationResolver locationResolver, Semaphore snapshotReadPermit, InstantSource clock) {
        this.api = api;
        this.locationResolver = locationResolver;
        this.snapshotReadPermit = snapshotReadPermit;
        this.clock = clock;
    }

    /**
     * Deletes expired snapshots. The EtcdSnapshot is deleted before its stored data, so after an interruption the next
     * call deletes the data.
     */
    void applyRetention(EtcdSnapshotSchedule schedule) {
        deleteOldFailedSnapshots(schedule);
        Instant now = clock.instant();
        String namespace = schedule.getMetadata().getNamespace();
        String series =
                SnapshotSeries.ofSchedule(namespace, schedule.getMetadata().getName());
        try (Repository repository =
                locationResolver.open(namespace, schedule.getSpec().locationRef())) {
            if (repository.isReadOnly()) {
                return;
            }
            repository.assessDamage(series);
            RunOwnership ownership = readOwnership(schedule, repository, series);
            Takeover takeover = schedule.getSpec().takeover();
            if (takeover != null && takeover.by().equals(ownership.cluster())) {
                Takeovers.record(repository, series, takeover.by(), takeover.from(), now);
            }
            List<Run> ownedSnapshots = ownership.ownedRuns();
            List<StoreChange> changes = StoreChange.findRecent(ownedSnapshots, now);
            List<Run> expired = new RetentionPolicy(schedule.getSpec().retention(), null, ZoneOffset.UTC)
                    .expiredRuns(ownedSnapshots, now).stream()
                            .filter(run -> changes.stream().noneMatch(change -> change.retains(run)))
                            .filter(run -> !repository.isRetentionLocked(run.id()))
                            .toList();
            pruneChangeLogs(repository, snapshotsWithUnsharedChangeLog(ownership), expired);
            for (Run run : expired) {
                api.list(EtcdSnapshot.class, namespace)
                        .filter(snapshot -> SnapshotMetadata.of(run)
                                .objectUid()
                                .equals(snapshot.getMetadata().getUid()))
                        .forEach(api::delete);
                seriesLock.runWithLock(series, () -> EtcdSnapshotRepository.delete(repository, run));
                LOG.info("Deleted expired snapshot {}", run.id());
            }
            if (!expired.isEmpty()) {
                repository.collectGarbage();
            }
            mergeChangeLogSegments(repository, ownedSnapshots);
        }
    }

    private RunOwnership readOwnership(EtcdSnapshotSchedule schedule, Repository repository, String series) {
        List<Run> stored = repository.runs(series);
        Set<String> objects = api.list(
                        EtcdSnapshot.class, schedule.getMetadata().getNamespace())
                .map(snapshot -> snapshot.getMetadata().getUid())
                .collect(Collectors.toSet());
        return RunOwnership.read(
                locationResolver.clusterIdentity(),
                stored,
                KnownRuns.of(
                        run -> SnapshotMetadata.of(run).objectUid(),
                        objects,
                        schedule.getStatus() == null
                                ? null
                                : schedule.getStatus().storage(),
                        repository),
                schedule.getSpec().takeover(),
                new TakeoverLog(repository, series));
    }

    /**
     * What a location holds of one schedule.
     *
     * @param time when it was read
     * @param storeWarning describes the latest {@link StoreChange}
     */
    record Contents(
            Instant time,
            StorageStatus storage,
            @Nullable Instant lastVerifiedTime,
            @Nullable String storeWarning,
            RunOwnership.ForeignRunsNotice foreignRuns,
            Successors successors) {}

    Contents readContents(EtcdSnapshotSchedule schedule) {
        String namespace = schedule.getMetadata().getNamespace();
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        try (Repository repository =
                locationResolver.open(namespace, schedule.getSpec().locationRef())) {
            String series =
                    SnapshotSeries.ofSchedule(namespace, schedule.getMetadata().getName());
            LossDetector.Reading reading =
                    seriesLock.callWithLock(series, () -> LossDetector.Reading.of(repository, series));
            // After the reading, because no snapshot that it has counted is checked again.
            RunOwnership ownership = readOwnership(schedule, repository, series);
            return new Contents(
                    now,
                    LossDetector.next(
                            schedule,
                            schedule.getStatus() == null
                                    ? null
                                    : schedule.getStatus().storage(),
                            reading,
                            now),
                    reading.lastVerifiedTime(clock.instant()).orElse(null),
                    StoreChange.findRecent(reading.ownRuns(), now).stream()
                            .findFirst()
                            .map(StoreChange::warning)
                            .orElse(null),
                    repository.isReadOnly() ? RunOwnership.ForeignRunsNotice.NONE : ownership.foreignRunsNotice(),
                    repository.isReadOnly()
                            ? Successors.NONE
                            : new TakeoverLog(repository, series).successorsOf(ownership.cluster()));
        }
    }

    /** Returns this cluster's snapshots, except those whose changes a snapshot of another cluster also needs. */
    private static List<Run> snapshotsWithUnsharedChangeLog(RunOwnership ownership) {
        Set<String> shared = ownership.foreignRuns().stream()
                .map(run -> SnapshotMetadata.of(run).historyId())
                .collect(Collectors.toSet());
        return ownership.ownedRuns().stream()
                .filter(run -> !shared.contains(SnapshotMetadata.of(run).historyId()))
                .toList();
    }

    /** Merges the segments of the change logs, unless a verification is reading them; then the next call does so. */
    private void mergeChangeLogSegments(Repository repository, List<Run> snapshots) {
        if (!snapshots.isEmpty() && snapshotReadPermit.tryAcquire()) {
            try {
                EtcdSnapshotRepository.changeLog(repository, snapshots.getFirst())
                        .mergeSegments();
            } finally {
                snapshotReadPermit.release();
            }
        }
    }

    /**
     * Deletes old changes, but keeps enough to reach the present from the previous snapshot, in case the newest is
     * corrupt. A history is deleted with its last snapshot.
     */
    private static void pruneChangeLogs(Repository repository, List<Run> snapshots, List<Run> expired) {
        snapshots.stream()
                .collect(Collectors.groupingBy(run -> SnapshotMetadata.of(run).historyId()))
                .values()
                .stream()
                .filter(expired::containsAll)
                .forEach(finished -> EtcdSnapshotRepository.changeLog(repository, finished.getFirst())
                        .delete());
        snapshots.stream().filter(Run::isVerified).skip(1).findFirst().ifPresent(run -> {
            ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, run);
            changeLog.deleteBefore(SnapshotMetadata.of(run).revision());
            changeLog.samples().deleteBefore(SnapshotMetadata.timeOf(run));
        });
    }

    /**
     * Deletes old failed EtcdSnapshots, which have no stored data for retention to act on. The newest are kept for
     * troubleshooting.
     */
    private void deleteOldFailedSnapshots(EtcdSnapshotSchedule schedule) {
        api.list(EtcdSnapshot.class, schedule.getMetadata().getNamespace())
                .filter(snapshot -> snapshot.getSpec().scheduleRef() != null
                        && snapshot.getSpec()
                                .scheduleRef()
                                .getName()
                                .equals(schedule.getMetadata().getName())
                        && snapshot.getStatus() != null
                        && snapshot.getStatus().failure() != null)
                .sorted(Comparator.comparing(SnapshotStatus::startTime).reversed())
                .skip(FAILED_HISTORY_LIMIT)
                .forEach(api::delete);
    }
}
