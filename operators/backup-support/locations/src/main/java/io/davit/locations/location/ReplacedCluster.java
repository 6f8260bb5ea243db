package io.davit.locations.location;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.Run;
import java.util.List;
import java.util.Optional;

/** Recognizes a rebuilt cluster, whose schedule may have backed it up before anybody restored its data. */
public final class ReplacedCluster {

    private ReplacedCluster() {}

    /**
     * Returns the last verified run of another cluster that stopped before this cluster's oldest run.
     *
     * @param runs the runs of a series, newest first
     */
    public static Optional<Run> findLastRun(List<Run> runs, String localCluster) {
        String local = ClusterIdentity.kubeSystemUid(localCluster);
        List<Optional<String>> clusters = runs.stream()
                .map(run -> run.cluster().map(ClusterIdentity::kubeSystemUid))
                .toList();
        List<Optional<String>> contemporaries = clusters.subList(0, clusters.lastIndexOf(Optional.of(local)) + 1);
        return runs.stream()
                .filter(run -> !contemporaries.isEmpty()
                        && run.isVerified()
                        && run.cluster().isPresent()
                        && !contemporaries.contains(run.cluster().map(ClusterIdentity::kubeSystemUid)))
                .findFirst();
    }

    public static RepositoryException ambiguity(Run own, Run replaced) {
        return new RepositoryException(
                Reason.Ambiguous,
                "this cluster may have written %s before its data was restored. Specify one by name: %s, or %s of the earlier cluster %s"
                        .formatted(
                                own.id(),
                                own.id().name(),
                                replaced.id().name(),
                                replaced.cluster().orElseThrow()));
    }
}
