package io.davit.backup;

import io.davit.backup.capture.BackupCapture;
import io.davit.backup.capture.UncommittedSnapshots;
import io.davit.backup.catalog.StoredRunSynchronizer;
import io.davit.backup.content.VolumeCoverage;
import io.davit.backup.git.GitLocations;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.locations.KeyedLock;
import io.davit.locations.location.KnownRuns;
import io.davit.locations.location.LocationResolver;
import io.davit.locations.retention.RetentionPolicy;
import io.davit.locations.retention.RunOwnership;
import io.davit.locations.retention.Successors;
import io.davit.locations.retention.TakeoverLog;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.davit.repository.run.Verification;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a Backup's retention policy: deletes expired backups, their BackupRuns, old failed runs, and their leftover
 * data in the location.
 */
final class RetentionTask {

    private static final Logger LOG = LoggerFactory.getLogger(RetentionTask.class);

    private static final Duration UNCOMMITTED_SNAPSHOT_MIN_AGE = Duration.ofDays(1);
    private static final int DEFAULT_SCRUB_DAYS = 30;

    private final ClusterClient api;
    private final LocationResolver locationResolver;
    private final GitLocations gitLocations;
    private final KeyedLock seriesLock;
    private final StoredRunSynchronizer storedRunSynchronizer;
    private final LocationGarbageCollector garbageCollector;
    private final InstantSource clock;

    RetentionTask(
            ClusterClient api,
            LocationResolver locationResolver,
            GitLocations gitLocations,
            KeyedLock seriesLock,
            StoredRunSynchronizer storedRunSynchronizer,
            LocationGarbageCollector garbageCollector,
            InstantSource clock) {
        this.api = api;
        this.locationResolver = locationResolver;
        this.gitLocations = gitLocations;
        this.seriesLock = seriesLock;
        this.storedRunSynchronizer = storedRunSynchronizer;
        this.garbageCollector = garbageCollector;
        this.clock = clock;
    }

    /** Opens the Backup's location and applies retention. */
    void applyRetention(Backup backup) {
        if (backup.getSpec().drill() != null) {
            Drills.expired(
                            backup,
                            api.list(Restore.class, backup.getMetadata().getNamespace())
                                    .toList())
                    .forEach(api::delete);
        }
        if (gitLocations.usesGit(backup)) {
            UnstoredRunCleaner.selectForDeletion(listBackupRuns(backup), clock.instant())
                    .forEach(api::delete);
            return;
        }
        try (Repository repository = locationResolver.open(backup)) {
            applyRetention(backup, repository);
        }
    }

    /** Reads what the Backup's location holds now. */
    LocationContents readContents(Backup backup) {
        if (gitLocations.usesGit(backup)) {
            return LocationContents.UNKNOWN;
        }
        try (Repository repository = locationResolver.open(backup)) {
            String series = Cache.metaNamespaceKeyFunc(backup);
            return seriesLock.callWithLock(series, () -> {
                LocationContents contents = LocationContents.read(backup, repository, clock);
                // After the reading, because no run that it has counted is checked again.
                RunOwnership ownership = readOwnership(backup, repository, repository.runs(series));
                return repository.isReadOnly()
                        ? contents
                        : contents.withOtherClusters(
                                ownership.foreignRunsNotice(),
                                new TakeoverLog(repository, series).successorsOf(ownership.cluster()));
            });
        }
    }

    /** Gives the cluster a new ID if another one has written one of these runs under its current ID. */
    void detectSecondWriter(Backup backup, Repository repository, List<Run> stored) {
        readOwnership(backup, repository, stored);
    }

    private RunOwnership readOwnership(Backup backup, Repository repository, List<Run> stored) {
        Set<String> objects = listBackupRuns(backup).stream()
                .map(run -> run.getMetadata().getUid())
                .collect(Collectors.toSet());
        return RunOwnership.read(
                locationResolver.clusterIdentity(),
                stored,
                KnownRuns.of(
                        RunMetadata::objectUid,
                        objects,
                        backup.getStatus() == null ? null : backup.getStatus().storage(),
                        repository),
                backup.getSpec().takeover(),
                new TakeoverLog(repository, Cache.metaNamespaceKeyFunc(backup)));
    }

    /** Reads which clusters let the runs of this one expire. It is much cheaper than {@link #readContents}. */
    Successors readSuccessors(Backup backup, String cluster) {
        try (Repository repository = locationResolver.open(backup)) {
            return new TakeoverLog(repository, Cache.metaNamespaceKeyFunc(backup)).successorsOf(cluster);
        }
    }

    /** Reads the share of the Backup's volume data that is due. Runs that need a corrupt file are no longer verified. */
    void scrub(Backup backup) {
        int days = Objects.requireNonNullElse(backup.getSpec().scrubPeriodDays(), DEFAULT_SCRUB_DAYS);
        if (days == 0 || !BackupCapture.hasVolumes(backup) || gitLocations.usesGit(backup)) {
            return;
        }
        try (Repository repository = locationResolver.open(backup)) {
            String series = Cache.metaNamespaceKeyFunc(backup);
            List<RepositoryException> damage = repository.scrub(series, days);
            if (!damage.isEmpty()) {
                LOG.warn(
                        "The scrub of Backup {} found {} corrupt files: {}",
                        series,
                        damage.size(),
                        damage.getFirst().getMessage());
                applyRetention(backup, repository);
            }
        }
    }

    private List<BackupRun> listBackupRuns(Backup backup) {
        return api.list(BackupRun.class, backup.getMetadata().getNamespace())
                .filter(run -> run.getSpec()
                        .backupRef()
                        .getName()
                        .equals(backup.getMetadata().getName()))
                .toList();
    }

    /**
     * Applies retention. A BackupRun is deleted before its backup; after an interruption, the next pass deletes the
     * backup.
     */
    void applyRetention(Backup backup, Repository repository) {
        Instant now = clock.instant();
        String namespace = backup.getMetadata().getNamespace();
        List<BackupRun> runs = listBackupRuns(backup);
        if (repository.isReadOnly()) {
            UnstoredRunCleaner.selectForDeletion(runs, now).forEach(api::delete);
            return;
        }
        String series = namespace + "/" + backup.getMetadata().getName();
        try {
            seriesLock.runWithLock(series, () -> deleteExpired(backup, series, runs, repository, now));
        } finally {
            storedRunSynchronizer.refresh(namespace, backup.getSpec().locationRef(), repository, series);
        }
        UnstoredRunCleaner.selectForDeletion(runs, now).forEach(api::delete);
        garbageCollector.collect(namespace, backup.getSpec().locationRef(), repository);
        cleanUpSnapshots(series, runs, repository, now);
    }

    private void deleteExpired(Backup backup, String series, List<BackupRun> runs, Repository repository, Instant now) {
        repository.assessDamage(series);
        List<Run> stored = repository.runs(series);
        runs.stream().filter(RunStatus::isFinished).forEach(run -> requestStatusRefresh(run, stored));
        RunOwnership ownership = readOwnership(backup, repository, stored);
        RetentionPolicy policy = RetentionPolicy.of(backup.getSpec(), BackupSchedules.parseTimeZone(backup));
        for (Run storedRun : new RunDeleter(api)
                .withoutRunsInUse(VolumeCoverage.expiredRuns(policy, ownership.ownedRuns(), repository, now))) {
            if (repository.isRetentionLocked(storedRun.id())) {
                LOG.debug("Keeping expired run {}, because its location denies deleting it", storedRun.id());
                continue;
            }
            runs.stream().filter(run -> RunMetadata.belongsTo(storedRun, run)).forEach(api::delete);
            BackupCapture.deleteSnapshots(api, storedRun);
            repository.delete(storedRun.id());
            LOG.info("Deleted expired run {} of Backup {}", storedRun.id(), series);
        }
    }

    /** Has a BackupRun reload its status if its run is gone, or a later verification has had another result. */
    private void requestStatusRefresh(BackupRun run, List<Run> stored) {
        Optional<Verification> result = stored.stream()
                .filter(each -> RunMetadata.belongsTo(each, run))
                .findFirst()
                .flatMap(Run::verification);
        if (result.filter(Verification::passed).isPresent() == RunStatus.isVerified(run)) {
            return;
        }
        try {
            api.send(
                    "PATCH",
                    "/apis/davit.io/v1/namespaces/%s/backupruns/%s"
                            .formatted(
                                    run.getMetadata().getNamespace(),
                                    run.getMetadata().getName()),
                    "application/merge-patch+json",
                    Map.of(
                            "metadata",
                            Map.of(
                                    "annotations",
                                    Map.of(
                                            "davit.io/verification-time",
                                            result.map(each -> each.time().toString())
                                                    .orElse("none")))));
        } catch (KubernetesClientException e) {
            if (!api.isGone(run, e)) {
                throw e;
            }
        }
    }

    /** Cleans up the volume snapshots of incomplete runs whose BackupRuns were deleted. */
    private void cleanUpSnapshots(String series, List<BackupRun> runs, Repository repository, Instant now) {
        Set<String> inProgressRunNames = runs.stream()
                .filter(BackupSchedules::isInProgress)
                .map(run -> run.getMetadata().getName())
                .collect(Collectors.toSet());
        UncommittedSnapshots.findRunsWithStaleSnapshots(api, series, now.minus(UNCOMMITTED_SNAPSHOT_MIN_AGE)).stream()
                .filter(run -> !inProgressRunNames.contains(run.name()))
                .forEach(run -> UncommittedSnapshots.commitOrDelete(
                        api, run, repository.findRun(repository.resolveRunId(run))));
    }
}
