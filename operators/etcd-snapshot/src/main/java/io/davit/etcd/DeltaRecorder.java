package io.davit.etcd;

import io.davit.crds.backup.BackupLocation;
import io.davit.crds.etcd.EtcdSnapshotSchedule;
import io.davit.etcd.change.ChangeLog;
import io.davit.etcd.change.ChangeRecorder;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.etcd.repository.SnapshotSeries;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.locations.location.LocationResolver;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the changes that follow a schedule's snapshots, for as long as its settings are unchanged.
 *
 * <p>A running recording makes no request to the API server, which may depend on the etcd that is failing.
 */
final class DeltaRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(DeltaRecorder.class);

    /**
     * The minimum interval between status updates. Each update is itself a change if the etcd belongs to this cluster.
     */
    private static final Duration MIN_STATUS_UPDATE_INTERVAL = Duration.ofMinutes(10);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

    private final EtcdClientFactory clientFactory;
    private final LocationResolver locationResolver;
    private final EtcdMetrics metrics;
    private final InstantSource clock;
    private final Map<String, Settings> settingsBySchedule = new ConcurrentHashMap<>();

    DeltaRecorder(
            EtcdClientFactory clientFactory,
            LocationResolver locationResolver,
            EtcdMetrics metrics,
            InstantSource clock) {
        this.clientFactory = clientFactory;
        this.locationResolver = locationResolver;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * The progress of a recording.
     *
     * @param revision the last restorable revision; null if there is no snapshot
     * @param snapshotNeededSince since when a new base snapshot has been needed; null if none is
     * @param message the explanation for users
     */
    record RecorderStatus(@Nullable Long revision, @Nullable Instant snapshotNeededSince, String message) {}

    /**
     * The settings that a recording was started with.
     *
     * @param location null for the default location, and for one that does not exist
     */
    record Settings(EtcdSnapshotSchedule.Spec schedule, BackupLocation.@Nullable Spec location) {}

    /** Stops the schedule's running recording if its settings differ. */
    void configure(EtcdSnapshotSchedule schedule, Settings settings) {
        settingsBySchedule.put(Cache.metaNamespaceKeyFunc(schedule), settings);
    }

    /** Records until the settings change or a new snapshot is needed. Any other cause of termination is thrown. */
    RecorderStatus recordChanges(EtcdSnapshotSchedule schedule, Settings settings, Consumer<RecorderStatus> progress)
            throws InterruptedException {
        String namespace = schedule.getMetadata().getNamespace();
        String series =
                SnapshotSeries.ofSchedule(namespace, schedule.getMetadata().getName());
        try (Repository repository =
                locationResolver.open(namespace, schedule.getSpec().locationRef())) {
            Optional<Run> newest = repository.ownClusterRuns(series).stream()
                    .filter(Run::isVerified)
                    .findFirst();
            if (newest.isEmpty()) {
                return snapshotRequiredStatus(null, "change recording needs a verified snapshot");
            }
            SnapshotMetadata snapshot = SnapshotMetadata.of(newest.get());
            ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, newest.get());
            try (MemberClient member = clientFactory.connectToFirstHealthyMember(
                    namespace, Objects.requireNonNull(schedule.getSpec().etcd()))) {
                return member.status().clusterId() == snapshot.clusterId()
                        ? recordChanges(schedule, settings, member, changeLog, snapshot.revision(), progress)
                        : snapshotRequiredStatus(
                                snapshot.revision(),
                                "etcd at %s has a different cluster ID than the last snapshot"
                                        .formatted(member.endpoint()));
            }
        } catch (EtcdException | RepositoryException | BackupException e) {
            // Until recording resumes, new changes exist only in etcd.
            FailureCause failureCause = SnapshotTask.toFailureCause(e);
            throw failureCause
                    .toRequeueException(schedule)
                    .retryAfter(failureCause.retryable() ? RETRY_DELAY : CHECK_INTERVAL);
        }
    }

    private RecorderStatus recordChanges(
            EtcdSnapshotSchedule schedule,
            Settings settings,
            MemberClient member,
            ChangeLog changeLog,
            long snapshot,
            Consumer<RecorderStatus> progress)
            throws InterruptedException {
        if (changeLog.isClosed()) {
            return snapshotRequiredStatus(snapshot, "etcd's history has diverged since the last snapshot");
        }
        long end = changeLog.lastRevision().orElse(0L);
        String lost = "";
        for (long start :
                end > 0 && end < snapshot ? new long[] {end, snapshot} : new long[] {Math.max(end, snapshot)}) {
            try (ChangeRecorder recorder = new ChangeRecorder(member, changeLog, start, clock)) {
                return recordChanges(schedule, settings, recorder, changeLog, progress);
            } catch (EtcdException e) {
                if (e.reason() == Reason.WentBack) {
                    changeLog.close();
                    return snapshotRequiredStatus(Math.max(end, snapshot), String.valueOf(e.getMessage()));
                }
                if (e.reason() != Reason.Compacted && e.reason() != Reason.Gap) {
                    throw e;
                }
                lost = String.valueOf(e.getMessage());
                LOG.warn(
                        "Cannot record the etcd changes that follow revision {}: {}",
                        changeLog.lastRevision().orElse(start),
                        lost);
            }
        }
        return snapshotRequiredStatus(Math.max(changeLog.lastRevision().orElse(0L), snapshot), lost);
    }

    private RecorderStatus snapshotRequiredStatus(@Nullable Long restorable, String reason) {
        return new RecorderStatus(restorable, clock.instant(), reason);
    }

    private RecorderStatus recordChanges(
            EtcdSnapshotSchedule schedule,
            Settings settings,
            ChangeRecorder recorder,
            ChangeLog changeLog,
            Consumer<RecorderStatus> progress)
            throws InterruptedException {
        long lastReportTime = System.nanoTime() - MIN_STATUS_UPDATE_INTERVAL.toNanos();
        Instant lastCheck = clock.instant();
        while (true) {
            recorder.poll();
            metrics.updateLastRecordedTime(schedule);
            RecorderStatus now =
                    new RecorderStatus(recorder.writtenRevision(), null, "every change is recorded within seconds");
            if (System.nanoTime() - lastReportTime >= MIN_STATUS_UPDATE_INTERVAL.toNanos()) {
                lastReportTime = System.nanoTime();
                progress.accept(now);
            }
            if (!settings.equals(settingsBySchedule.get(Cache.metaNamespaceKeyFunc(schedule)))) {
                return now;
            }
            if (!clock.instant().isBefore(lastCheck.plus(CHECK_INTERVAL))) {
                lastCheck = clock.instant();
                if (changeLog.isClosed()) {
                    return snapshotRequiredStatus(
                            recorder.writtenRevision(), "the recorded changes do not match the last snapshot");
                }
            }
        }
    }
}
