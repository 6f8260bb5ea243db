package io.davit.etcd.repository;

import io.davit.locations.health.SourceChanges;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The replacement or collapse of an etcd between two of its verified snapshots.
 *
 * @param description such as {@code was replaced}
 */
public record StoreChange(Run before, Run after, String description) {

    /** Returns the changes whose notice period has not ended, newest first. */
    public static List<StoreChange> findRecent(List<Run> newestFirst, Instant now) {
        List<Run> verified = newestFirst.stream().filter(Run::isVerified).toList();
        return IntStream.range(1, verified.size())
                .mapToObj(i -> between(verified.get(i), verified.get(i - 1)))
                .flatMap(Optional::stream)
                .filter(change -> change.endTime().isAfter(now))
                .toList();
    }

    private static Optional<StoreChange> between(Run before, Run after) {
        return describe(SnapshotMetadata.of(before), SnapshotMetadata.of(after))
                .map(description -> new StoreChange(before, after, description));
    }

    private static Optional<String> describe(SnapshotMetadata before, SnapshotMetadata after) {
        // An etcd that is initialized again with the same members gets the same cluster ID.
        if (before.clusterId() != after.clusterId() || after.revision() < before.revision()) {
            return Optional.of("was replaced");
        }
        long from = before.dataBytes().orElse(0);
        return SourceChanges.describeCollapse(from, after.dataBytes().orElse(from));
    }

    /** Returns whether the snapshot must be kept: the earlier one for its data, and the later one to date the change. */
    public boolean retains(Run snapshot) {
        return snapshot.id().equals(before.id()) || snapshot.id().equals(after.id());
    }

    public String warning() {
        return "The store %s. Snapshot %s has its earlier data, and is kept at least until %s"
                .formatted(description, before.id().name(), endTime().truncatedTo(ChronoUnit.MINUTES));
    }

    private Instant endTime() {
        return after.completed().plus(SourceChanges.NOTICE);
    }
}
