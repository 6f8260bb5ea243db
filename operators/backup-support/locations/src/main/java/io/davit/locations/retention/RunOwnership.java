package io.davit.locations.retention;

import io.davit.crds.backup.Takeover;
import io.davit.locations.location.ClusterIdentity;
import io.davit.locations.location.KnownRuns;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Divides the runs of a schedule into those that a cluster's retention counts and may delete, and those that it leaves alone.
 *
 * @param cluster its ID
 */
public record RunOwnership(String cluster, List<Run> ownedRuns, List<Run> foreignRuns) {

    /** The placeholder for runs that record no cluster. */
    private static final String UNKNOWN_CLUSTER = "unknown";

    /**
     * Divides the runs after checking them for a second writer, which makes all earlier runs foreign. It first declares
     * the takeover to the other clusters.
     */
    public static RunOwnership read(
            ClusterIdentity identity, List<Run> runs, KnownRuns known, @Nullable Takeover takeover, TakeoverLog log) {
        String cluster = identity.identify(runs, known).cluster();
        return of(
                runs,
                cluster,
                new Takeover(cluster, log.declare(cluster, takenOverBy(cluster, takeover))),
                known::hasObject);
    }

    private static List<String> takenOverBy(String cluster, @Nullable Takeover takeover) {
        return takeover != null && takeover.by().equals(cluster) ? takeover.from() : List.of();
    }

    /** @param hasObject whether the object that wrote a run is in this cluster: the only proof for a run that records no cluster, and none in a cluster that was restored from a snapshot */
    public static RunOwnership of(
            List<Run> runs, String cluster, @Nullable Takeover takeover, Predicate<Run> hasObject) {
        List<String> takenOver = takenOverBy(cluster, takeover);
        Map<Boolean, List<Run>> parts = runs.stream()
                .collect(Collectors.partitioningBy(run -> takenOver.contains(clusterIdOf(run))
                        || run.cluster()
                                .map(cluster::equals)
                                .orElseGet(() -> !ClusterIdentity.isRestored(cluster) && hasObject.test(run))));
        return new RunOwnership(cluster, parts.getOrDefault(true, List.of()), parts.getOrDefault(false, List.of()));
    }

    private static String clusterIdOf(Run run) {
        return run.cluster().orElse(UNKNOWN_CLUSTER);
    }

    /** Returns the notice for the schedule's owner. */
    public ForeignRunsNotice foreignRunsNotice() {
        return new ForeignRunsNotice(
                cluster,
                foreignRuns.size(),
                foreignRuns.stream()
                        .map(RunOwnership::clusterIdOf)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** The number of runs that retention ignores, and the clusters that wrote them. */
    public record ForeignRunsNotice(String cluster, int runs, List<String> writers) {

        /** The notice for a location without runs of other clusters. */
        public static final ForeignRunsNotice NONE = new ForeignRunsNotice("", 0, List.of());

        public Optional<Condition> toCondition() {
            if (runs == 0) {
                return Optional.empty();
            }
            return Optional.of(new ConditionBuilder()
                    .withType("ForeignRuns")
                    .withStatus("True")
                    .withReason("NotTakenOver")
                    .withMessage(("Retention ignores runs that this cluster is not known to have written (%d)."
                                    + " A copy of this cluster may still be writing them. If no other cluster needs them,"
                                    + " let them expire by setting spec.takeover to {by: %s, from: %s}")
                            .formatted(runs, cluster, writers))
                    .build());
        }
    }
}
