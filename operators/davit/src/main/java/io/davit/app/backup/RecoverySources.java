package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.TextTable;
import io.davit.backup.catalog.DeletionCandidate;
import io.davit.locations.location.ClusterIdentity;
import io.davit.repository.run.Run;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The Backups and clusters that have runs in a location. */
final class RecoverySources {

    /** The runs of one Backup in one cluster. */
    record Source(String series, String cluster) {}

    private final Map<Source, List<Run>> runsBySource;
    private final String localCluster;

    /**
     * @param runs newest first
     * @param localCluster the UID of the kube-system namespace in the cluster to recover into
     */
    RecoverySources(List<Run> runs, String localCluster) {
        this.localCluster = localCluster;
        // The series of etcd snapshots have more segments.
        this.runsBySource = runs.stream()
                .filter(run -> run.id().series().matches("[^/]+/[^/]+"))
                .collect(Collectors.groupingBy(
                        run -> new Source(run.id().series(), run.cluster().orElse(DeletionCandidate.UNKNOWN_CLUSTER)),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    String render() {
        List<List<String>> rows =
                new ArrayList<>(List.of(List.of("BACKUP", "CLUSTER", "RUNS", "NEWEST VERIFIED", "STARTED", "SIZE")));
        runsBySource.forEach((source, runs) -> {
            Optional<Run> newest = runs.stream().filter(Run::isVerified).findFirst();
            rows.add(List.of(
                    source.series(),
                    source.cluster() + (isLocal(source.cluster()) ? " (this one)" : ""),
                    Integer.toString(runs.size()),
                    newest.map(run -> run.id().name()).orElse("none"),
                    newest.map(run -> run.started()
                                    .truncatedTo(ChronoUnit.SECONDS)
                                    .toString())
                            .orElse("-"),
                    newest.map(run -> TextTable.formatSize(run.bytes())).orElse("-")));
        });
        return TextTable.format(rows);
    }

    /** Returns the only Backup of the matching sources. */
    String chooseBackup(@Nullable String cluster) {
        return candidates(null, cluster).getFirst().series();
    }

    /** Returns the only matching source. */
    Source choose(@Nullable String series, @Nullable String cluster) {
        List<Source> candidates = candidates(series, cluster);
        if (candidates.size() > 1) {
            throw new CommandException("several clusters have runs of this Backup: select one with --cluster");
        }
        return candidates.getFirst();
    }

    /** Returns the matching sources, which are of one Backup. This cluster's own count only if no other has any. */
    private List<Source> candidates(@Nullable String series, @Nullable String cluster) {
        List<Source> matching = runsBySource.keySet().stream()
                .filter(source -> (series == null || source.series().equals(series))
                        && (cluster == null || source.cluster().startsWith(cluster)))
                .toList();
        List<Source> others =
                matching.stream().filter(source -> !isLocal(source.cluster())).toList();
        List<Source> candidates = others.isEmpty() ? matching : others;
        if (candidates.isEmpty()) {
            throw new CommandException("the location has no runs of such a Backup and cluster: see the list above");
        }
        if (candidates.stream().map(Source::series).distinct().count() > 1) {
            throw new CommandException("the location has several Backups: name one, such as "
                    + candidates.getFirst().series());
        }
        return candidates;
    }

    boolean isFromThisCluster(Run run) {
        return run.cluster().filter(this::isLocal).isPresent();
    }

    private boolean isLocal(String cluster) {
        return ClusterIdentity.kubeSystemUid(cluster).equals(localCluster);
    }
}
