package io.davit.backup;

import io.davit.backup.capture.Capture;
import io.davit.backup.capture.UnsettledSnapshots;
import io.davit.backup.git.GitLocations;
import io.davit.copies.location.Locations;
import io.davit.copies.retention.Ownership;
import io.davit.copies.retention.Retention;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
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
final class Housekeeping {

    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
    private static final Kind<BackupRun> RUNS = Kind.of(BackupRun.class);
    private static final Kind<Restore> RESTORES = Kind.of(Restore.class);

    private static final Duration DAY = Duration.ofDays(1);

    private final ApiClient api;
    private final Locations locations;
    private final GitLocations git;
    private final GarbageCollection garbage;
    private final InstantSource clock;

    Housekeeping(ApiClient api, Locations locations, GitLocations git, GarbageCollection garbage, InstantSource clock) {
        this.api = api;
        this.locations = locations;
        this.git = git;
        this.garbage = garbage;
        this.clock = clock;
    }

    /** Opens the Backup's location and applies retention. */
    Ownership.Notice tidy(Backup backup) {
        if (git.has(backup)) {
            OldRunsWithoutCopy.of(runs(backup), clock.instant()).forEach(api::delete);
            return Ownership.Notice.NONE;
        }
        try (Repository repository = locations.open(backup)) {
            return tidy(backup, repository);
        }
    }

    private List<BackupRun> runs(Backup backup) {
        return api.list(RUNS, Set.of(backup.getMetadata().getNamespace()))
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
    Ownership.Notice tidy(Backup backup, Repository repository) {
        Instant now = clock.instant();
        String namespace = backup.getMetadata().getNamespace();
        String name = backup.getMetadata().getName();
        List<BackupRun> runs = runs(backup);
        if (repository.isReadOnly()) {
            OldRunsWithoutCopy.of(runs, now).forEach(api::delete);
            return Ownership.Notice.NONE;
        }
        List<Run> stored = repository.runs(namespace + "/" + name);
        Ownership ownership = Ownership.of(
                stored,
                repository.cluster(stored).orElseThrow(),
                backup.getSpec().takeover(),
                copy -> runs.stream().anyMatch(run -> RunFacts.isOf(copy, run)));
        List<Run> expired =
                Retention.of(backup.getSpec(), Schedules.zone(backup)).expired(ownership.own(), now);
        for (Run copy : withoutRestored(expired)) {
            runs.stream().filter(run -> RunFacts.isOf(copy, run)).forEach(api::delete);
            Capture.release(api, copy);
            repository.delete(copy.id());
            LOG.info("Deleted expired run {} of Backup {}/{}", copy.id(), namespace, name);
        }
        OldRunsWithoutCopy.of(runs, now).forEach(api::delete);
        garbage.collect(backup, repository);
        settleSnapshots(namespace + "/" + name, runs, repository, now);
        return ownership.notice();
    }

    /** Cleans up the volume snapshots of incomplete runs whose BackupRuns were deleted. */
    private void settleSnapshots(String series, List<BackupRun> runs, Repository repository, Instant now) {
        Set<String> going = runs.stream()
                .filter(Schedules::goesOn)
                .map(run -> run.getMetadata().getName())
                .collect(Collectors.toSet());
        UnsettledSnapshots.runs(api, series, now.minus(DAY)).stream()
                .filter(run -> !going.contains(run.name()))
                .forEach(run -> UnsettledSnapshots.settle(api, run, repository.run(repository.resolve(run))));
    }

    /** Filters out the backups that a Restore in any namespace is still reading. */
    private List<Run> withoutRestored(List<Run> copies) {
        if (copies.isEmpty()) {
            return copies;
        }
        Set<RunId> restored = api.list(RESTORES, Set.of())
                .filter(restore -> !Restoring.hasEnded(restore))
                .map(Restoring::chosen)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        return copies.stream()
                .filter(copy -> !restored.contains(copy.id())
                        && !restored.contains(copy.id().unqualified()))
                .toList();
    }
}
