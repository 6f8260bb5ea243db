package io.davit.etcd.repository;

import io.davit.etcd.change.ChangeSet;
import io.davit.etcd.change.KeyChange;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.locations.location.ReplacedCluster;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.ClusterSelection;
import io.davit.repository.run.Run;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves a recovery target within one series. It never substitutes an earlier state for the requested one. */
public final class RecoveryPointResolver {

    private final Repository repository;
    private final String series;
    private final List<Run> runs;
    private final List<LatestSnapshot> latestSnapshots;

    public RecoveryPointResolver(Repository repository, String series) {
        this.repository = repository;
        this.series = series;
        this.latestSnapshots = LatestSnapshot.read(repository, series);
        this.runs = repository.readableRuns(series);
    }

    private RecoveryPointResolver(RecoveryPointResolver all, ClusterSelection choice) {
        this.repository = all.repository;
        this.series = all.series;
        this.latestSnapshots = all.latestSnapshots.stream()
                .filter(each -> choice.includes(each.cluster()))
                .toList();
        this.runs =
                all.runs.stream().filter(run -> choice.includes(run.cluster())).toList();
    }

    /**
     * The end of the range that can be restored from one snapshot.
     *
     * @param revision the last restorable revision
     * @param time the time of that revision, or of the snapshot if that is later or the only one known
     * @param damage why later revisions cannot be restored
     */
    public record RestorableRange(long revision, Instant time, Optional<String> damage) {}

    public RestorableRange restorableRange(Run run) {
        ChangeSet changes = readChanges(run, Long.MAX_VALUE);
        return new RestorableRange(
                changes.lastRevision(),
                changes.lastReceivedAt().filter(run.started()::isBefore).orElse(run.started()),
                changes.corruptionMessage().filter(_ -> !haveChangesExpired(run, changes)));
    }

    /**
     * Returns the recovery point for a target.
     *
     * @throws EtcdException if it cannot be restored; the message states the last revision that can
     */
    public RecoveryPoint find(RecoveryTarget target, Instant now) throws IOException {
        if (target.snapshot() != null) {
            return findInSnapshots(target, now);
        }
        Optional<String> localCluster = repository.clusterId(runs);
        ClusterSelection choice = ClusterSelection.select(runs, localCluster);
        // The user may mean another cluster, whose only snapshot is lost.
        Optional<LatestSnapshot> lost = latestSnapshots.stream()
                .filter(each ->
                        !choice.includes(each.cluster()) && !choice.cluster().equals(localCluster))
                .findFirst();
        if (lost.isPresent()) {
            throw new EtcdException(
                    Reason.Damaged,
                    "%s (cluster %s). To restore another cluster's snapshot, specify it by name: see davit etcd list"
                            .formatted(
                                    describeUnusableSnapshot(lost.get()),
                                    lost.get().cluster().orElseThrow()));
        }
        RecoveryPoint point = new RecoveryPointResolver(this, choice).findInSnapshots(target, now);
        localCluster
                .filter(_ -> choice.cluster().equals(localCluster))
                .flatMap(cluster -> ReplacedCluster.findLastRun(runs, cluster))
                .ifPresent(replaced -> {
                    throw ReplacedCluster.ambiguity(point.run(), replaced);
                });
        return point;
    }

    private RecoveryPoint findInSnapshots(RecoveryTarget target, Instant now) throws IOException {
        Long revision = target.revision();
        Instant time = revision == null ? target.time() : null;
        if (time != null && time.isAfter(now)) {
            throw new EtcdException(
                    Reason.NoRevision, "%s is in the future: check its time zone, or omit the time".formatted(time));
        }
        Run run = runs.stream().filter(target::canStartFrom).findFirst().orElseThrow(() -> noSnapshotException(target));
        if (revision != null) {
            return new RecoveryPoint(run, resolveRevision(run, revision));
        }
        ChangeSet changes = readChanges(run, Long.MAX_VALUE);
        long reached = time == null ? resolveLatestRevision(run, changes) : resolveRevisionAtTime(run, changes, time);
        if (target.snapshot() == null) {
            failIfLaterSnapshotLost(run, reached, target);
        }
        return new RecoveryPoint(run, reached);
    }

    private ChangeSet readChanges(Run run, long until) {
        return EtcdSnapshotRepository.changeLog(repository, run)
                .changesAfter(SnapshotMetadata.of(run).revision(), until);
    }

    private long resolveRevision(Run run, long revision) {
        ChangeSet changes = readChanges(run, revision);
        if (changes.lastRevision() < revision) {
            throw new EtcdException(
                    Reason.NoRevision,
                    "revision %d cannot be restored from %s, which covers revisions %d to %d"
                            .formatted(
                                    revision,
                                    run.id(),
                                    SnapshotMetadata.of(run).revision(),
                                    resolveLatestRevision(run, changes)));
        }
        return revision;
    }

    private long resolveLatestRevision(Run run, ChangeSet changes) {
        if (changes.corruptionMessage().isPresent() && !haveChangesExpired(run, changes)) {
            throw RecoveryPoint.corruptionException(changes.corruptionMessage().get(), run, changes.lastRevision());
        }
        return changes.lastRevision();
    }

    /**
     * Returns whether retention has deleted the changes, as it does with those before the second newest verified
     * snapshot.
     */
    private boolean haveChangesExpired(Run run, ChangeSet changes) {
        SnapshotMetadata metadata = SnapshotMetadata.of(run);
        return changes.lastRevision() == metadata.revision()
                && runs.stream()
                                .filter(Run::isVerified)
                                .map(SnapshotMetadata::of)
                                .filter(other -> other.historyId().equals(metadata.historyId())
                                        && other.revision() > metadata.revision())
                                .count()
                        >= 2;
    }

    private long resolveRevisionAtTime(Run run, ChangeSet changes, Instant time) throws IOException {
        RevisionAtTimeFinder cutoff =
                new RevisionAtTimeFinder(SnapshotMetadata.of(run).revision(), time);
        changes.forEach(cutoff);
        if (cutoff.pastCutoff && cutoff.exact) {
            return cutoff.revision;
        }
        boolean unknown = cutoff.revision < changes.lastRevision()
                || resolveLatestRevision(run, changes)
                        < lastSnapshotRevision(SnapshotMetadata.of(run).historyId());
        // The time that davit etcd list shows for a snapshot is rounded up to the second.
        if (unknown && time.isAfter(cutoff.lastKnownTime(run).plusSeconds(1))) {
            throw new EtcdException(
                    Reason.NoRevision,
                    "the state at %s cannot be restored: it was not recorded when the changes after revision %d (%s) were made. %s"
                            .formatted(
                                    time,
                                    cutoff.revision,
                                    cutoff.lastKnownTime(run),
                                    RecoveryPoint.restoreHint(run, cutoff.revision)));
        }
        return cutoff.revision;
    }

    private long lastSnapshotRevision(String history) {
        return allSnapshots()
                .filter(each -> each.historyId().equals(history))
                .mapToLong(LatestSnapshot::revision)
                .max()
                .orElse(0);
    }

    /** Returns the snapshots, including the latest even if it is lost. */
    private Stream<LatestSnapshot> allSnapshots() {
        return Stream.concat(latestSnapshots.stream(), runs.stream().map(LatestSnapshot::of));
    }

    /** Fails if a later snapshot is unusable, unless the changes reach past it. */
    private void failIfLaterSnapshotLost(Run run, long reached, RecoveryTarget target) {
        String history = SnapshotMetadata.of(run).historyId();
        Optional<String> damage = allSnapshots()
                .filter(each -> each.started().isAfter(run.started()) && target.includes(each.started()))
                .filter(each -> !each.historyId().equals(history) || each.revision() > reached)
                .findFirst()
                .map(this::describeUnusableSnapshot)
                .or(() -> latestSnapshots.isEmpty() ? findUnreadableManifest() : Optional.empty());
        if (damage.isPresent()) {
            throw RecoveryPoint.corruptionException(damage.get(), run, reached);
        }
    }

    /**
     * Returns an unreadable manifest. Without the record of the latest snapshot, any such manifest could be the latest.
     */
    private Optional<String> findUnreadableManifest() {
        List<RepositoryException> problems = repository.unreadableRunErrors(series);
        int untested =
                repository.readableRuns(series).size() - repository.runs(series).size();
        return problems.size() > untested
                ? Optional.of("a snapshot that may be newer is damaged (%s)"
                        .formatted(problems.getFirst().getMessage()))
                : Optional.empty();
    }

    private String describeUnusableSnapshot(LatestSnapshot snapshot) {
        String state = runs.stream()
                .filter(run -> run.id().name().equals(snapshot.name()))
                .findFirst()
                .map(run -> run.verification()
                        .map(result -> "failed verification: " + result.message())
                        .orElse("is not verified, or its verification is damaged or missing"))
                .orElse("is damaged or missing");
        return "snapshot %s of revision %d %s".formatted(snapshot.name(), snapshot.revision(), state);
    }

    private EtcdException noSnapshotException(RecoveryTarget target) {
        String cause = latestSnapshots.stream()
                .findFirst()
                .filter(last -> runs.stream()
                        .noneMatch(run -> run.isVerified() && run.id().name().equals(last.name())))
                .map(this::describeUnusableSnapshot)
                .or(this::findUnreadableManifest)
                .map(" (%s)"::formatted)
                .orElse("");
        return new EtcdException(
                Reason.NoSnapshot,
                "%s has no %s%s: see davit etcd list"
                        .formatted(SnapshotSeries.displayName(series), target.describe(), cause));
    }

    /** Finds the last revision that is known to have been written by a given time. */
    private static final class RevisionAtTimeFinder implements ChangeSet.Visitor {

        private final Instant time;
        private long revision;
        private Instant lastReceivedAt = Instant.MIN;

        /** Whether a change was received after the cutoff time. */
        private boolean pastCutoff;

        /** Whether the change that follows the revision is known to have been made after the cutoff time. */
        private boolean exact;

        RevisionAtTimeFinder(long revision, Instant time) {
            this.revision = revision;
            this.time = time;
        }

        @Override
        public void visit(KeyChange change) {
            Instant at = change.receivedAt();
            if (pastCutoff || at == null || change.revision() <= revision) {
                return;
            }
            if (at.isAfter(time)) {
                pastCutoff = true;
                exact = change.live() && change.revision() == revision + 1;
            } else {
                revision = change.revision();
                lastReceivedAt = at;
            }
        }

        /** Returns the last time at which etcd is known to have been at the revision. */
        Instant lastKnownTime(Run snapshot) {
            return lastReceivedAt.isAfter(snapshot.started()) ? lastReceivedAt : snapshot.started();
        }
    }
}
