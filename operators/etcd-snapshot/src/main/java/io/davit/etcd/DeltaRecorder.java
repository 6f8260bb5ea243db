package io.davit.etcd;

import io.davit.crds.backup.BackupLocation;
import io.davit.crds.etcd.EtcdConnection;
import io.davit.crds.etcd.EtcdSnapshotSchedule;
import io.davit.etcd.change.Recording;
import io.davit.etcd.change.Recording.State;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberConnector;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.SnapshotSeries;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a {@link Recording} for each schedule, and reports its state while this replica leads.
 *
 * <p>The API server may depend on the etcd that is failing, so a recording outlives the Lease. It then continues until
 * another replica records the same changes, or the API server shows that the schedule no longer asks for it.
 */
final class DeltaRecorder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DeltaRecorder.class);

    /**
     * The minimum interval between status updates. Each update is itself a change if the etcd belongs to this cluster.
     */
    private static final Duration MIN_STATUS_UPDATE_INTERVAL = Duration.ofMinutes(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** How long a recording fails before its credentials are read again. */
    private static final Duration RENEWAL_DELAY = Duration.ofSeconds(10);

    private static final Duration UNATTENDED_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final ClusterClient api;
    private final EtcdClientFactory clientFactory;
    private final LocationResolver locationResolver;
    private final EtcdMetrics metrics;
    private final InstantSource clock;
    private final Map<String, Settings> settingsBySchedule = new ConcurrentHashMap<>();
    private final Map<String, Started> recordingsBySchedule = new ConcurrentHashMap<>();

    DeltaRecorder(
            ClusterClient api,
            EtcdClientFactory clientFactory,
            LocationResolver locationResolver,
            EtcdMetrics metrics,
            InstantSource clock) {
        this.api = api;
        this.clientFactory = clientFactory;
        this.locationResolver = locationResolver;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * The progress of a recording.
     *
     * @param revision the last restorable revision; null if it is unknown
     * @param snapshotNeededSince since when a new base snapshot has been needed; null if none is
     * @param failureReason why changes are not being recorded for now; null if they are, or a snapshot is needed
     * @param message the explanation for users
     */
    record RecorderStatus(
            @Nullable Long revision,
            @Nullable Instant snapshotNeededSince,
            @Nullable String failureReason,
            String message) {

        static RecorderStatus of(RuntimeException failure) {
            FailureCause cause = SnapshotTask.toFailureCause(failure);
            return new RecorderStatus(null, null, cause.reason(), cause.message());
        }
    }

    /**
     * The settings that a recording was started with.
     *
     * @param location null for the default location, and for one that does not exist
     */
    record Settings(EtcdSnapshotSchedule.Spec schedule, BackupLocation.@Nullable Spec location) {

        /** Returns whether a recording with these settings also serves the others. */
        boolean recordsLike(Settings other) {
            return schedule.keepChanges() == other.schedule.keepChanges()
                    && Objects.equals(schedule.etcd(), other.schedule.etcd())
                    && Objects.equals(schedule.locationRef(), other.schedule.locationRef())
                    && Objects.equals(location, other.location);
        }
    }

    /** A recording, and the token of the call that has last reported its state. */
    private record Started(Recording recording, Settings settings, Object callToken) {}

    /** Makes the schedule's running call return if its settings differ. */
    void configure(EtcdSnapshotSchedule schedule, Settings settings) {
        settingsBySchedule.put(Cache.metaNamespaceKeyFunc(schedule), settings);
    }

    /**
     * Makes sure that the changes are recorded, and reports on that until the settings change, a new snapshot is needed,
     * or the recording has failed for a while.
     */
    RecorderStatus recordChanges(EtcdSnapshotSchedule schedule, Settings settings, Consumer<RecorderStatus> progress)
            throws InterruptedException {
        Optional<Started> started;
        try {
            started = startOrRenew(schedule, settings);
        } catch (EtcdException | RepositoryException | BackupException | Waiting e) {
            return RecorderStatus.of(e);
        }
        if (started.isEmpty()) {
            return new RecorderStatus(null, clock.instant(), null, "change recording needs a verified snapshot");
        }
        try {
            return report(schedule, settings, started.get().recording(), progress);
        } finally {
            Started unattended = started.get();
            unattended.recording().yieldToOthers(true);
            Thread.ofVirtual().name("etcd-recording-check").start(() -> stopWhenUnwanted(schedule, unattended));
        }
    }

    /** Returns the recording; empty if there is no snapshot to follow. */
    private Optional<Started> startOrRenew(EtcdSnapshotSchedule schedule, Settings settings) {
        String key = Cache.metaNamespaceKeyFunc(schedule);
        String namespace = schedule.getMetadata().getNamespace();
        String series =
                SnapshotSeries.ofSchedule(namespace, schedule.getMetadata().getName());
        Repository repository =
                locationResolver.open(namespace, schedule.getSpec().locationRef());
        Started started = null;
        try {
            Optional<Run> newest = repository.ownClusterRuns(series).stream()
                    .filter(Run::isVerified)
                    .findFirst();
            if (newest.isEmpty()) {
                return Optional.empty();
            }
            EtcdConnection etcd = Objects.requireNonNull(schedule.getSpec().etcd());
            MemberConnector connector = clientFactory.connector(namespace, etcd);
            Recording.Base base = EtcdSnapshotRepository.recordingBase(newest.get());
            Recording.Access access = new Recording.Access(repository, connector);
            started = recordingsBySchedule.compute(
                    key,
                    (_, before) -> new Started(renewOrReplace(before, settings, base, access), settings, new Object()));
            return Optional.of(started);
        } finally {
            if (started == null) {
                repository.close();
            }
        }
    }

    private Recording renewOrReplace(
            @Nullable Started before, Settings settings, Recording.Base base, Recording.Access access) {
        if (before != null) {
            if (before.settings().recordsLike(settings) && before.recording().renew(base, access)) {
                before.recording().yieldToOthers(false);
                return before.recording();
            }
            before.recording().stop();
        }
        return Recording.start(base, access, clock);
    }

    private RecorderStatus report(
            EtcdSnapshotSchedule schedule, Settings settings, Recording recording, Consumer<RecorderStatus> progress)
            throws InterruptedException {
        RecorderStatus reported = null;
        long reportedNanos = System.nanoTime();
        long workingNanos = System.nanoTime();
        while (true) {
            boolean ended = recording.awaitEnd(POLL_INTERVAL);
            State state = recording.state();
            if (state instanceof State.Following following) {
                workingNanos = System.nanoTime();
                metrics.updateLastRecordedTime(schedule, following.time());
            }
            RecorderStatus status = toStatus(state);
            if (ended
                    || !settings.equals(settingsBySchedule.get(Cache.metaNamespaceKeyFunc(schedule)))
                    || (state instanceof State.Failing && hasElapsed(workingNanos, RENEWAL_DELAY))) {
                return status;
            }
            if (!(state instanceof State.Starting)
                    && (reported == null
                            || !reported.message().equals(status.message())
                            || hasElapsed(reportedNanos, MIN_STATUS_UPDATE_INTERVAL))) {
                reported = status;
                reportedNanos = System.nanoTime();
                progress.accept(status);
            }
        }
    }

    private static boolean hasElapsed(long sinceNanos, Duration duration) {
        return System.nanoTime() - sinceNanos >= duration.toNanos();
    }

    private RecorderStatus toStatus(State state) {
        return switch (state) {
            case State.Following following ->
                new RecorderStatus(following.revision(), null, null, "every change is recorded within seconds");
            case State.Failing(RuntimeException cause) -> RecorderStatus.of(cause);
            case State.SnapshotNeeded(long revision, String reason) ->
                new RecorderStatus(revision, clock.instant(), null, reason);
            case State.Starting _, State.Stopped _ ->
                new RecorderStatus(null, null, "Restarting", "change recording is restarting");
        };
    }

    /** Runs until the recording ends or a call reports on it again. It may block for as long as the API server does. */
    private void stopWhenUnwanted(EtcdSnapshotSchedule schedule, Started started) {
        String key = Cache.metaNamespaceKeyFunc(schedule);
        try {
            for (Duration delay = Duration.ZERO;
                    !started.recording().awaitEnd(delay);
                    delay = UNATTENDED_CHECK_INTERVAL) {
                if (!started.equals(recordingsBySchedule.get(key))) {
                    return;
                }
                if (isKnownToBeUnwanted(schedule, started.settings()) && recordingsBySchedule.remove(key, started)) {
                    started.recording().stop();
                }
            }
            recordingsBySchedule.remove(key, started);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isKnownToBeUnwanted(EtcdSnapshotSchedule schedule, Settings settings) {
        String namespace = schedule.getMetadata().getNamespace();
        try {
            return api.list(EtcdSnapshotSchedule.class, namespace)
                    .filter(current ->
                            Resources.name(current).equals(Resources.name(schedule)) && !current.isMarkedForDeletion())
                    .findFirst()
                    .map(EtcdSnapshotSchedule::getSpec)
                    .filter(spec ->
                            settings.recordsLike(new Settings(spec, readLocation(namespace, spec.locationRef()))))
                    .isEmpty();
        } catch (RuntimeException e) {
            LOG.debug("Cannot read {}, so its recording continues", Cache.metaNamespaceKeyFunc(schedule), e);
            return false;
        }
    }

    private BackupLocation.@Nullable Spec readLocation(String namespace, @Nullable LocalObjectReference reference) {
        return reference == null
                ? null
                : api.get(BackupLocation.class, namespace, reference.getName())
                        .map(BackupLocation::getSpec)
                        .orElse(null);
    }

    /** Stops all recordings, and waits briefly until they have stored what they have received. */
    @Override
    public void close() {
        List<Recording> recordings =
                recordingsBySchedule.values().stream().map(Started::recording).toList();
        recordings.forEach(Recording::stop);
        long deadlineNanos = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
        try {
            for (Recording recording : recordings) {
                recording.awaitEnd(Duration.ofNanos(deadlineNanos - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
