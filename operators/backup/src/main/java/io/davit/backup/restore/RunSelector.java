package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.DataSummary;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.VolumeCoverage;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Takeover;
import io.davit.locations.location.ReplacedCluster;
import io.davit.repository.Repository;
import io.davit.repository.run.ClusterSelection;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses the run of a restore that names none. */
public final class RunSelector {

    private final Repository repository;
    private final Consumer<String> warnings;

    public RunSelector(Repository repository, Consumer<String> warnings) {
        this.repository = repository;
        this.warnings = warnings;
    }

    /**
     * Rejects a run that a rebuilt cluster may have written before it had its data back. A warning suffices if there is
     * no application data, and the run is not much smaller than the last one of the earlier cluster.
     *
     * @param takeover that of the Backup, with which an administrator has declared the earlier cluster's runs obsolete
     */
    public void requireUnambiguous(Run newest, @Nullable Takeover takeover) {
        List<Run> runs = repository.readableRuns(newest.id().series());
        Optional<String> local =
                repository.clusterId(runs).filter(id -> newest.cluster().equals(Optional.of(id)));
        local.flatMap(id -> ReplacedCluster.findLastRun(runs, id))
                .filter(replaced -> takeover == null
                        || !local.equals(Optional.of(takeover.by()))
                        || !takeover.from().contains(replaced.cluster().orElseThrow()))
                .ifPresent(replaced -> {
                    DataSummary data = DataSummary.of(replaced);
                    if (data.bytes() > 0 || data.volumeCount() > 0 || newest.entryCount() < replaced.entryCount() / 2) {
                        throw ReplacedCluster.ambiguity(newest, replaced);
                    }
                    warnings.accept("using this cluster's run %s; to recover the earlier cluster %s, restore run %s"
                            .formatted(
                                    newest.id().name(),
                                    replaced.cluster().orElseThrow(),
                                    replaced.id().name()));
                });
    }

    /** Returns the newest verified run of the same cluster that has all requested volumes, or else the given one. */
    public Run preferRunWithVolumes(Run newest, Restore.Spec request) {
        RestoreFilter filter = RestoreFilter.of(request);
        if (VolumeCoverage.missingVolumes(newest).isEmpty()) {
            return newest;
        }
        List<DataPath> requested = VolumeCoverage.currentVolumes(List.of(newest));
        List<DataPath> missing;
        try (RunReader reader = repository.openRun(newest.id())) {
            Set<String> pvcs = selectedPvcs(reader, filter);
            requested = requested.stream()
                    .filter(path -> filter.includes(path, pvcs))
                    .toList();
            missing = MissingVolumes.of(reader, filter, pvcs, _ -> {}).keySet().stream()
                    .toList();
        }
        for (Run run : repository.runs(newest.id().series())) {
            if (!missing.isEmpty()
                    && run.isVerified()
                    && new ClusterSelection(newest.cluster()).includes(run.cluster())
                    && VolumeCoverage.intactVolumes(run, repository).containsAll(requested)) {
                warnings.accept("using run %s of %s, because the newer %s lacks %s"
                        .formatted(
                                run.id().name(),
                                run.started().truncatedTo(ChronoUnit.SECONDS),
                                newest.id().name(),
                                missing));
                return run;
            }
        }
        return newest;
    }

    private static Set<String> selectedPvcs(RunReader run, RestoreFilter filter) {
        try (var entries = run.entries()) {
            return entries.flatMap(entry -> ObjectPath.parse(entry.path())
                            .filter(path -> path.resource().equals(VolumeBinding.PVCS_RESOURCE)
                                    && filter.includes(path)
                                    && filter.matchesLabels(ObjectJson.read(entry.path(), run.read(entry))))
                            .stream())
                    .map(ObjectPath::toString)
                    .collect(Collectors.toSet());
        }
    }
}
