package io.davit.backup;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeChanges;
import io.davit.backup.content.VolumeCoverage;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.StorageStatus;
import io.davit.locations.health.LossDetector;
import io.davit.locations.retention.RunOwnership.ForeignRunsNotice;
import io.davit.locations.retention.Successors;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a location holds of one Backup.
 *
 * @param time when it was read
 * @param storage null if it has not been read, as a Git location never is
 * @param volumes first those with a warning, then those with the oldest backups
 */
record LocationContents(
        Instant time,
        @Nullable StorageStatus storage,
        @Nullable Instant lastVerifiedTime,
        List<Backup.VolumeStatus> volumes,
        ForeignRunsNotice foreignRuns,
        Successors successors) {

    static final LocationContents UNKNOWN =
            new LocationContents(Instant.EPOCH, null, null, List.of(), ForeignRunsNotice.NONE, Successors.NONE);

    static LocationContents read(Backup backup, Repository repository, InstantSource clock) {
        Instant now = clock.instant();
        LossDetector.Reading reading = LossDetector.Reading.of(repository, Cache.metaNamespaceKeyFunc(backup));
        return new LocationContents(
                now.truncatedTo(ChronoUnit.SECONDS),
                LossDetector.next(
                        backup,
                        backup.getStatus() == null ? null : backup.getStatus().storage(),
                        reading,
                        now),
                reading.lastVerifiedTime(clock.instant()).orElse(null),
                describeVolumes(
                        reading.ownRuns().stream()
                                .filter(run -> run.verification().isPresent())
                                .toList(),
                        now),
                ForeignRunsNotice.NONE,
                Successors.NONE);
    }

    LocationContents withOtherClusters(ForeignRunsNotice notice, Successors takenOverBy) {
        return new LocationContents(time, storage, lastVerifiedTime, volumes, notice, takenOverBy);
    }

    /** Returns whether another cluster is known to use the same series. */
    boolean isShared() {
        return foreignRuns.runs() > 0 || !successors.ids().isEmpty();
    }

    /** Returns the contents that a status records, which stand until the location has been read again. */
    static LocationContents recordedIn(Backup.Status status) {
        return new LocationContents(
                Instant.EPOCH,
                status.storage(),
                status.lastVerifiedTime(),
                Objects.requireNonNullElse(status.volumes(), List.of()),
                ForeignRunsNotice.NONE,
                Successors.NONE);
    }

    private static List<Backup.VolumeStatus> describeVolumes(List<Run> runs, Instant now) {
        Map<DataPath, List<Run>> backups = VolumeCoverage.intactBackups(runs);
        Map<String, String> warnings = new HashMap<>();
        VolumeChanges.recent(runs, now).forEach(change -> warnings.put(change.volume(), change.warning()));
        return VolumeCoverage.currentVolumes(runs).stream()
                .map(path -> new Backup.VolumeStatus(
                        path.qualifiedName(),
                        Optional.ofNullable(backups.get(path))
                                .map(intact -> intact.getFirst().started().truncatedTo(ChronoUnit.SECONDS))
                                .orElse(null),
                        warnings.get(path.qualifiedName())))
                .sorted(Comparator.comparing((Backup.VolumeStatus volume) -> volume.warning() == null)
                        .thenComparing(volume -> Objects.requireNonNullElse(volume.lastVerifiedTime(), Instant.MIN))
                        .thenComparing(Backup.VolumeStatus::name))
                .toList();
    }
}
