package io.davit.backup;

import io.davit.backup.capture.Capture;
import io.davit.backup.capture.UncommittedSnapshots;
import io.davit.backup.git.GitLocations;
import io.davit.copies.location.LocationResolver;
import io.davit.copies.retention.RetentionPolicy;
import io.davit.copies.retention.RunOwnership;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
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

    private static final Duration DAY = Duration.ofDays(1);

    private final ClusterClient api;
    private final LocationResolver locations;
    private final GitLocations git;
    private final LocationGarbageCollector garbage;
    private final InstantSource clock;

    RetentionTask(
            ClusterClient api,
            LocationResolver locations,
            GitLocations git,
            LocationGarbageCollector garbage,
            InstantSource clock) {
        this.api = api;
        this.locations = locations;
        this.git = git;
        this.garbage = garbage;
        this.clock = clock;
    }

    /** Opens the Backup's location and applies retention. */
    RunOwnership.Notice applyRetention(Backup backup) {
        if (git.has(backup)) {
            UnstoredRunCleaner.of(runs(backup), clock.instant()).forEach(api::delete);
            return RunOwnership.Notice.NONE;
        }
        try (Repository repository = locations.open(backup)) {
            return applyRetention(backup, repository);
        }
    }

    private List<BackupRun> runs(Backup backup) {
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
    RunOwnership.Notice applyRetention(Backup backup, Repository repository) {
        Instant now = clock.instant();
        String namespace = backup.getMetadata().getNamespace();
        String name = backup.getMetadata().getName();
        List<BackupRun> runs = runs(backup);
        if (repository.isReadOnly()) {
            UnstoredRunCleaner.of(runs, now).forEach(api::delete);
            return RunOwnership.Notice.NONE;
        }
        List<Run> stored = repository.runs(namespace + "/" + name);
        RunOwnership ownership = RunOwnership.of(
                stored,
                repository.cluster(stored).orElseThrow(),
                backup.getSpec().takeover(),
                copy -> runs.stream().anyMatch(run -> RunMetadata.isOf(copy, run)));
        List<Run> expired = RetentionPolicy.of(backup.getSpec(), BackupSchedules.zone(backup))
                .expired(ownership.own(), now);
        for (Run copy : withoutRestored(expired)) {
            runs.stream().filter(run -> RunMetadata.isOf(copy, run)).forEach(api::delete);
            Capture.release(api, copy);
            repository.delete(copy.id());
            LOG.info("Deleted expired run {} of Backup {}/{}", copy.id(), namespace, name);
        }
        UnstoredRunCleaner.of(runs, now).forEach(api::delete);
        garbage.collect(backup, repository);
        settleSnapshots(namespace + "/" + name, runs, repository, now);
        return ownership.notice();
    }

    /** Cleans up the volume snapshots of incomplete runs whose BackupRuns were deleted. */
    private void settleSnapshots(String series, List<BackupRun> runs, Repository repository, Instant now) {
        Set<String> going = runs.stream()
                .filter(BackupSchedules::isInProgress)
                .map(run -> run.getMetadata().getName())
                .collect(Collectors.toSet());
        UncommittedSnapshots.runs(api, series, now.minus(DAY)).stream()
                .filter(run -> !going.contains(run.name()))
                .forEach(run -> UncommittedSnapshots.settle(api, run, repository.run(repository.resolve(run))));
    }

    /** Filters out the backups that a Restore in any namespace is still reading. */
    private List<Run> withoutRestored(List<Run> copies) {
        if (copies.isEmpty()) {
            return copies;
        }
        Set<RunId> restored = api.list(Restore.class, null)
                .filter(restore -> !RestoreTask.hasEnded(restore))
                .map(RestoreTask::chosen)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        return copies.stream()
                .filter(copy -> !restored.contains(copy.id())
                        && !restored.contains(copy.id().unqualified()))
                .toList();
    }
}
