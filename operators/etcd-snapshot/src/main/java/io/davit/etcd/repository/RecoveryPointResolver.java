package io.davit.etcd.repository;

import io.davit.etcd.change.ChangeSet;
import io.davit.etcd.change.StateTime;
import io.davit.etcd.change.Timeline;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.locations.location.ReplacedCluster;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.ClusterSelection;
import io.davit.repository.run.Run;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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

    private RecoveryPointResolver(RecoveryPointResolver all, Predicate<Optional<String>> clusters) {
        this.repository = all.repository;
        this.series = all.series;
        this.latestSnapshots = all.latestSnapshots.stream()
                .filter(each -> clusters.test(each.cluster()))
                .toList();
        this.runs =
                all.runs.stream().filter(run -> clusters.test(run.cluster())).toList();
    }

    /**
     * The range that can be restored from one snapshot. There may be gaps between its times.
     *
     * @param revision the last restorable revision
     * @param earliest the first restorable time
     * @param latest the last restorable time
     * @param damage why later revisions cannot be restored
     */
    public record RestorableRange(long revision, Instant earliest, Instant latest, Optional<String> damage) {}

    public RestorableRange restorableRange(Run run) {
        ChangeSet changes = readChanges(run, Long.MAX_VALUE);
        Timeline timeline = readTimeline(run, changes, Instant.MAX);
        Instant earliest = SnapshotMetadata.of(run).sample().isPresent()
                ? timeline.earliestTime()
                : roundUpToSecond(run.started());
        Instant latest = timeline.latestTime()
                .orElse(roundUpToSecond(changes.lastReceivedAt().orElse(run.started())));
        return new RestorableRange(
                changes.lastRevision(),
                earliest,
                latest.isAfter(earliest) ? latest : earliest,
                changes.corruptionMessage().filter(_ -> !haveChangesExpired(run, changes)));
    }

    private static Instant roundUpToSecond(Instant time) {
        return time.plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS);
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
        Takeovers takeovers = Takeovers.read(repository, series, runs, localCluster);
        List<Run> current =
                runs.stream().filter(run -> !takeovers.isTakenOver(run)).toList();
        ClusterSelection choice = ClusterSelection.select(
                current,
                localCluster,
                cluster -> runs.stream()
                        .filter(run -> takeovers.lastSuccessor(run.cluster()).equals(cluster))
                        .filter(target::isAtOrAfter)
                        .toList());
        Predicate<Optional<String>> chosen = cluster -> choice.includes(takeovers.lastSuccessor(cluster));
        // The user may mean another cluster, whose only snapshot is lost.
        Optional<LatestSnapshot> lost = latestSnapshots.stream()
                .filter(each ->
                        !chosen.test(each.cluster()) && !choice.cluster().equals(localCluster))
                .findFirst();
        if (lost.isPresent()) {
            throw new EtcdException(
                    Reason.Damaged,
                    "%s (cluster %s). To restore another cluster's snapshot, specify it by name: see davit etcd list"
                            .formatted(
                                    describeUnusableSnapshot(lost.get()),
                                    lost.get().cluster().orElseThrow()));
        }
        RecoveryPoint point = new RecoveryPointResolver(this, chosen).findInSnapshots(target, now);
        localCluster
                .filter(_ -> choice.cluster().equals(localCluster))
                .flatMap(cluster -> ReplacedCluster.findLastRun(current, cluster))
                .ifPresent(replaced -> {
                    Run suggested = current.stream()
                            .filter(run -> run.cluster().equals(replaced.cluster()) && target.canStartFrom(run))
                            .findFirst()
                            .orElse(replaced);
                    throw ReplacedCluster.ambiguity(point.run(), suggested);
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
            return endOf(run, readChangesUpTo(run, revision));
        }
        ChangeSet changes = readChanges(run, Long.MAX_VALUE);
        if (time == null) {
            failIfDamaged(run, changes);
        }
        RecoveryPoint point = time == null ? endOf(run, changes) : resolveTime(run, changes, time);
        if (target.snapshot() == null) {
            failIfLaterSnapshotLost(run, point.revision(), target);
        }
        return point;
    }

    private RecoveryPoint endOf(Run run, ChangeSet changes) {
        return new RecoveryPoint(
                run,
                changes.lastRevision(),
                readTimeline(run, changes, Instant.MAX).timeOfLastRevision(changes.lastReceivedAt()));
    }

    private Timeline readTimeline(Run run, ChangeSet changes, Instant cutoff) {
        SnapshotMetadata metadata = SnapshotMetadata.of(run);
        Timeline timeline =
                new Timeline(metadata.revision(), SnapshotMetadata.timeOf(run), changes.lastRevision(), cutoff);
        metadata.sample().ifPresent(timeline::addSnapshot);
        EtcdSnapshotRepository.changeLog(repository, run)
                .samples()
                .forEachSince(SnapshotMetadata.timeOf(run), timeline::add);
        return timeline;
    }

    private ChangeSet readChanges(Run run, long until) {
        return EtcdSnapshotRepository.changeLog(repository, run)
                .changesAfter(SnapshotMetadata.of(run).revision(), until);
    }

    private ChangeSet readChangesUpTo(Run run, long revision) {
        ChangeSet changes = readChanges(run, revision);
        if (changes.lastRevision() < revision) {
            failIfDamaged(run, changes);
            throw new EtcdException(
                    Reason.NoRevision,
                    "revision %d cannot be restored from %s, which covers revisions %d to %d"
                            .formatted(
                                    revision, run.id(), SnapshotMetadata.of(run).revision(), changes.lastRevision()));
        }
        return changes;
    }

    private void failIfDamaged(Run run, ChangeSet changes) {
        if (changes.corruptionMessage().isPresent() && !haveChangesExpired(run, changes)) {
            throw RecoveryPoint.corruptionException(changes.corruptionMessage().get(), run, changes.lastRevision());
        }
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

    private RecoveryPoint resolveTime(Run run, ChangeSet changes, Instant time) throws IOException {
        SnapshotMetadata metadata = SnapshotMetadata.of(run);
        ReceiptTimes receipts = new ReceiptTimes(
                metadata.revision(),
                SnapshotMetadata.timeOf(run),
                metadata.sample().isPresent(),
                time);
        changes.forEach(receipts);
        Timeline timeline = readTimeline(run, changes, time);
        long revision = Math.max(receipts.revision(), timeline.revisionAtCutoff());
        if (timeline.contradicts(revision)) {
            throw new EtcdException(
                    Reason.NoRevision,
                    "the state at %s cannot be restored: the recorded times contradict each other, so the operator's clock was wrong. It may be revision %d. %s"
                            .formatted(time, revision, RecoveryPoint.restoreHint(run, revision)));
        }
        if (timeline.covers(time)) {
            return new RecoveryPoint(run, revision, new StateTime.Proven(time));
        }
        if (!receipts.hasLaterChange()) {
            failIfDamaged(run, changes);
        }
        boolean sampled = receipts.isSampled()
                || (!receipts.hasLaterChange() && timeline.latestTime().isPresent());
        if (sampled) {
            throw gapException(
                    run, time, revision, timeline.latestTime().orElse(roundUpToSecond(receipts.reachedBy())));
        }
        return resolveTimeWithoutSamples(run, changes, receipts, time);
    }

    /** Resolves a time that an earlier release has recorded. It is rejected only if there is evidence of a gap. */
    private RecoveryPoint resolveTimeWithoutSamples(Run run, ChangeSet changes, ReceiptTimes receipts, Instant time) {
        boolean gap = !receipts.isNextChangeLive()
                && (receipts.revision() < changes.lastRevision()
                        || changes.lastRevision()
                                < lastSnapshotRevision(SnapshotMetadata.of(run).historyId()));
        Instant latest = roundUpToSecond(receipts.reachedBy());
        if (gap && time.isAfter(latest)) {
            throw gapException(run, time, receipts.revision(), latest);
        }
        return new RecoveryPoint(run, receipts.revision(), new StateTime.NoLaterThan(receipts.reachedBy()));
    }

    private static EtcdException gapException(Run run, Instant time, long revision, Instant latest) {
        return new EtcdException(
                Reason.NoRevision,
                "the state at %s cannot be restored: it was not recorded when the changes after revision %d were made. The latest time before that which can be restored is %s. Revision %d is the last that is known to be older. %s"
                        .formatted(time, revision, latest, revision, RecoveryPoint.restoreHint(run, revision)));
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
}
