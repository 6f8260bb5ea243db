package io.davit.etcd.repository;

import io.davit.etcd.change.ChangeLog;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the revisions that a restored cluster must not reuse even if the clock is wrong. */
public final class RecordedRevisions {

    private RecordedRevisions() {}

    /**
     * Returns the highest revision in any history of any series. One etcd has several series if it has snapshots without
     * a schedule or its schedule was renamed, and a revision that is higher than necessary does no harm.
     */
    public static long highest(Repository repository) {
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
