package io.davit.etcd.repository;

import io.davit.etcd.change.ChangeLog;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Chooses the revision at which a restored cluster continues. It is above every revision that clients may have seen,
 * including those of a cluster that was restored earlier.
 *
 * @see <a href="https://etcd.io/docs/v3.6/op-guide/recovery/">Restoring etcd with a revision bump</a>
 */
public final class RevisionBump {

    /** The default, as etcd's documentation recommends. It is more than a cluster writes in days. */
    public static final long DEFAULT = 1_000_000_000;

    /** The limit for a user's value, which leaves room in 64 bits for later restores. */
    public static final long MAX = 1_000_000_000_000_000L;

    private RevisionBump() {}

    /**
     * Returns the revision to continue from. The distance to the highest revision is rounded, so that members agree
     * even if some more changes are recorded between their restores. At least half of the bump remains as a margin.
     *
     * @param highest the highest revision that was recorded
     */
    public static long continuedRevision(long restored, long highest, long bump) {
        long step = Math.min(bump, DEFAULT);
        long distance = Math.max(0, highest - restored);
        return restored + (distance + step / 2) / step * step + bump;
    }

    /**
     * Returns the highest revision in any history of any series. One etcd has several series if it has snapshots without
     * a schedule or its schedule was renamed, and a revision that is higher than necessary does no harm.
     */
    public static long highestRecordedRevision(Repository repository) {
        Map<String, List<Run>> snapshots = repository.readableRuns().stream()
                .filter(SnapshotMetadata::isSnapshot)
                .collect(Collectors.groupingBy(run -> run.id().series()));
        return snapshots.entrySet().stream()
                .flatMapToLong(series -> recordedRevisions(repository, series.getKey(), series.getValue()))
                .max()
                .orElse(0);
    }

    private static LongStream recordedRevisions(Repository repository, String series, List<Run> runs) {
        List<LatestSnapshot> snapshots = Stream.concat(
                        LatestSnapshot.read(repository, series).stream(),
                        runs.stream().map(LatestSnapshot::of))
                .toList();
        return LongStream.concat(
                snapshots.stream().mapToLong(LatestSnapshot::revision),
                snapshots.stream()
                        .map(snapshot -> EtcdSnapshotRepository.changeLogName(series, snapshot.historyId()))
                        .distinct()
                        .mapToLong(name -> new ChangeLog(repository, name).highestRevision()));
    }
}
