package io.davit.backup.content;

import io.davit.crds.backup.BackupRun;
import io.davit.locations.retention.RetentionPolicy;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Records which PVCs a run has the data of, and which it saw but skipped, so that no volume loses its last backup. */
public final class VolumeCoverage {

    /** The missing resource that stands for more volumes than can be listed. */
    public static final String UNLISTED_VOLUMES = "volumes/*";

    private static final String COPIED_FIELD = "copiedVolumes";
    private static final String SKIPPED_FIELD = "skippedVolumes";
    private static final String UNUSABLE_FIELD = "unusableVolumes";
    private static final String COVERED_FIELD = "coveredVolumes";

    private VolumeCoverage() {}

    public static void addToMetadata(ObjectNode metadata, Collection<DataPath> copied, Collection<DataPath> skipped) {
        copied.stream().map(DataPath::toString).forEach(metadata.putArray(COPIED_FIELD)::add);
        skipped.stream().map(DataPath::toString).forEach(metadata.putArray(SKIPPED_FIELD)::add);
    }

    /** Records the PVCs that were skipped because they are pending or terminating. */
    public static void addUnusableToMetadata(ObjectNode metadata, Collection<DataPath> unusable) {
        unusable.forEach(path -> metadata.withArrayProperty(UNUSABLE_FIELD).add(path.toString()));
    }

    /** Records the PVCs whose files were left out because a dump covers them. */
    public static void addCoveredToMetadata(ObjectNode metadata, Collection<DataPath> covered) {
        covered.forEach(path -> metadata.withArrayProperty(COVERED_FIELD).add(path.toString()));
    }

    public static List<DataPath> coveredVolumes(Run run) {
        return volumes(run, COVERED_FIELD).toList();
    }

    /** Makes a new run partial if one of its unusable PVCs used to have data, as when a GitOps tool has recreated it. */
    public static void detectLostVolumes(ObjectNode metadata, List<Run> earlierRuns) {
        Map<DataPath, List<Run>> backups = intactBackups(earlierRuns);
        metadata.path(UNUSABLE_FIELD)
                .valueStream()
                .flatMap(name -> DataPath.parse(name.asString()).stream())
                .filter(backups::containsKey)
                .forEach(
                        path -> MissingResources.addToMetadata(
                                metadata,
                                new BackupRun.MissingResource(
                                        path.toString(),
                                        "its PVC is pending or terminating, and an earlier run has its data: restore it, or exclude the PVC")));
    }

    /** Returns the volumes that the run should have had and lacks, with the causes. */
    public static Map<DataPath, String> missingVolumes(Run run) {
        Map<DataPath, String> missing = new LinkedHashMap<>();
        for (BackupRun.MissingResource each : MissingResources.read(run)) {
            (each.resource().equals(UNLISTED_VOLUMES)
                            ? volumes(run, SKIPPED_FIELD)
                            : DataPath.parse(each.resource()).stream())
                    .forEach(path -> missing.putIfAbsent(path, each.cause()));
        }
        return missing;
    }

    /** Returns the volumes that the newest run has, or should have had. */
    public static List<DataPath> currentVolumes(List<Run> newestFirst) {
        return newestFirst.stream()
                .limit(1)
                .flatMap(run -> Stream.concat(volumes(run, COPIED_FIELD), missingVolumes(run).keySet().stream()))
                .toList();
    }

    /** Returns the runs that record an intact backup of each volume, in the given order. */
    public static Map<DataPath, List<Run>> intactBackups(List<Run> runs) {
        Map<DataPath, List<Run>> backups = new HashMap<>();
        runs.forEach(run -> volumes(run, COPIED_FIELD)
                .filter(path -> run.isIntactFor(path.qualifiedName()))
                .forEach(path ->
                        backups.computeIfAbsent(path, _ -> new ArrayList<>()).add(run)));
        return backups;
    }

    /**
     * Applies a retention policy to a Backup and to each of its volumes.
     *
     * @param runs all runs of the Backup, newest first
     */
    public static List<Run> expiredRuns(RetentionPolicy policy, List<Run> runs, Repository repository, Instant now) {
        Map<DataPath, List<Run>> backups = intactBackups(runs);
        List<Predicate<Run>> volumes = currentVolumes(runs).stream()
                .map(path -> backups.getOrDefault(path, List.of()).stream()
                        .map(Run::id)
                        .collect(Collectors.toSet()))
                .distinct()
                .<Predicate<Run>>map(ids -> run -> ids.contains(run.id()))
                .toList();
        Set<String> held = VolumeChanges.recent(runs, now).stream()
                .flatMap(change -> Stream.of(change.run(), change.previousRun()))
                .collect(Collectors.toSet());
        return excludeLastBackupsOfVolumes(
                policy.expiredRuns(runs, volumes, now).stream()
                        .filter(run -> !held.contains(run.id().name()))
                        .toList(),
                runs,
                repository);
    }

    /**
     * Returns the expired runs, except the newest intact backup of each volume that a remaining run has skipped or lost.
     *
     * @param runs all runs of a Backup, newest first
     */
    static List<Run> excludeLastBackupsOfVolumes(List<Run> expired, List<Run> runs, Repository repository) {
        Set<DataPath> desired = runs.stream()
                .filter(run -> !expired.contains(run))
                .flatMap(run -> Stream.concat(
                        volumes(run, SKIPPED_FIELD),
                        volumes(run, COPIED_FIELD).filter(path -> !run.isIntactFor(path.qualifiedName()))))
                .collect(Collectors.toCollection(HashSet::new));
        List<Run> deletable = new ArrayList<>(expired);
        for (Run run : runs) {
            if (!deletable.isEmpty() && !desired.isEmpty() && desired.removeAll(intactVolumes(run, repository))) {
                deletable.remove(run);
            }
        }
        return deletable;
    }

    /** Runs of earlier releases have no record, so their entries are read. */
    public static Set<DataPath> intactVolumes(Run run, Repository repository) {
        if (run.metadata().has(COPIED_FIELD) || !run.isVerified()) {
            return volumes(run, COPIED_FIELD)
                    .filter(path -> run.isIntactFor(path.qualifiedName()))
                    .collect(Collectors.toSet());
        }
        try (RunReader reader = repository.openRun(run.id())) {
            return DataPath.listAll(reader).stream().filter(DataPath::isVolume).collect(Collectors.toSet());
        }
    }

    private static Stream<DataPath> volumes(Run run, String key) {
        return run.metadata().path(key).valueStream().flatMap(name -> DataPath.parse(name.asString()).stream());
    }
}
