package io.davit.repository.run;

import io.davit.repository.error.RepositoryException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The cluster whose runs a restore uses when the user names no run.
 *
 * @param cluster its ID; empty if no run records one
 */
public record ClusterSelection(Optional<String> cluster) {

    /**
     * Chooses the restoring cluster if it has a verified run, and otherwise the only cluster that has runs. Runs that record no cluster count as that
     * cluster's runs from before an upgrade, unless they continue after its first run.
     *
     * @param runs the runs of one series, newest first
     * @param localCluster the restoring cluster, if there is one
     * @throws RepositoryException if several clusters remain
     */
    public static ClusterSelection select(List<Run> runs, Optional<String> localCluster) {
        return select(
                runs,
                localCluster,
                cluster -> runs.stream()
                        .filter(run -> run.cluster().equals(cluster))
                        .toList());
    }

    /**
     * Like {@link #select(List, Optional)}, for a restore that cannot use every run.
     *
     * @param usableRuns returns the runs that the error may suggest for a cluster, newest first
     */
    public static ClusterSelection select(
            List<Run> runs, Optional<String> localCluster, Function<Optional<String>, List<Run>> usableRuns) {
        if (localCluster.isPresent()
                && runs.stream()
                        .anyMatch(run -> run.isVerified() && run.cluster().equals(localCluster))) {
            return new ClusterSelection(localCluster);
        }
        Instant firstRecorded = runs.reversed().stream()
                .filter(run -> run.cluster().isPresent())
                .findFirst()
                .map(Run::started)
                .orElse(Instant.MIN);
        List<Optional<String>> clusters = runs.stream()
                .filter(run -> run.cluster().isPresent() || run.started().isAfter(firstRecorded))
                .map(Run::cluster)
                .distinct()
                .toList();
        if (clusters.size() > 1) {
            throw new RepositoryException(
                    RepositoryException.Reason.Ambiguous,
                    "several clusters wrote %s in this location, so the newest may belong to the wrong one. Specify one by name: %s"
                            .formatted(
                                    runs.getFirst().id().series(),
                                    clusters.stream()
                                            .map(cluster -> suggest(cluster, usableRuns.apply(cluster)))
                                            .collect(Collectors.joining(", "))));
        }
        return new ClusterSelection(clusters.stream().flatMap(Optional::stream).findFirst());
    }

    private static String suggest(Optional<String> cluster, List<Run> usable) {
        return usable.stream()
                .filter(Run::isVerified)
                .findFirst()
                .or(() -> usable.stream().findFirst())
                .map(ClusterSelection::describe)
                .orElse("none of cluster %s is old enough".formatted(cluster.orElse("unknown")));
    }

    private static String describe(Run run) {
        return "%s (cluster %s, %s%s)"
                .formatted(
                        run.id().name(),
                        run.cluster().orElse("unknown"),
                        run.started().truncatedTo(ChronoUnit.SECONDS),
                        run.isVerified() ? "" : ", not verified");
    }

    /** Returns whether a run that records this cluster, or none, is a candidate. */
    public boolean includes(Optional<String> recorded) {
        return recorded.isEmpty() || cluster.isEmpty() || recorded.equals(cluster);
    }
}
