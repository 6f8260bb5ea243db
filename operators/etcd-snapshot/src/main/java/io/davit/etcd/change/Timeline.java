package io.davit.etcd.change;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@linkplain RevisionSample samples} prove about a range of restorable revisions. A time is covered if the
 * cluster had the same revision before and after it, or if it lies between two samples that are at most {@link
 * #RESOLUTION} apart.
 *
 * <p>It does not keep the samples, of which a day has almost a million.
 */
public final class Timeline {

    /** A restore to a covered time contains no later change, and every change that is older by this much. */
    public static final Duration RESOLUTION = Duration.ofSeconds(1);

    private final long firstRevision;
    private final Instant snapshotTime;
    private final long lastRevision;
    private final Instant cutoff;

    /** The disjoint covered periods, as their inclusive ends by their starts. */
    private final NavigableMap<Instant, Instant> covered = new TreeMap<>();

    private RevisionSample previous;
    private long revisionAtCutoff;
    private long lowestRevisionAfterCutoff = Long.MAX_VALUE;

    /** The last time at which the cluster is known not to have passed the last revision. */
    private Instant heldUntil = Instant.MIN;

    private @Nullable Instant lastRevisionReachedBy;
    private boolean lastRevisionSampled;

    /**
     * @param firstRevision the revision of a snapshot
     * @param snapshotTime a time by which the cluster had reached that revision
     * @param cutoff the time to look up
     */
    public Timeline(long firstRevision, Instant snapshotTime, long lastRevision, Instant cutoff) {
        this.firstRevision = firstRevision;
        this.snapshotTime = snapshotTime;
        this.lastRevision = lastRevision;
        this.cutoff = cutoff;
        this.previous = new RevisionSample(firstRevision, snapshotTime, Instant.MIN);
        this.revisionAtCutoff = firstRevision;
        this.lastRevisionReachedBy = firstRevision == lastRevision ? snapshotTime : null;
    }

    /** Takes the snapshot's own sample into account. Its time is covered, so that every snapshot has one that is. */
    public void addSnapshot(RevisionSample sample) {
        add(sample);
        cover(snapshotTime, snapshotTime);
    }

    /** Takes a sample into account. Samples that are out of order may cover less, but never too much. */
    public void add(RevisionSample sample) {
        if (sample.revision() >= lastRevision
                && (lastRevisionReachedBy == null || sample.reachedBy().isBefore(lastRevisionReachedBy))) {
            lastRevisionReachedBy = sample.reachedBy();
        }
        if (sample.revision() < firstRevision || sample.revision() > lastRevision) {
            return;
        }
        lastRevisionSampled |= sample.revision() == lastRevision;
        heldUntil = later(heldUntil, sample.heldUntil());
        if (!sample.reachedBy().isAfter(cutoff)) {
            revisionAtCutoff = Math.max(revisionAtCutoff, sample.revision());
        }
        if (sample.heldUntil().minus(RESOLUTION).isAfter(cutoff)) {
            lowestRevisionAfterCutoff = Math.min(lowestRevisionAfterCutoff, sample.revision());
        }
        if (sample.revision() > previous.revision() && isClose(previous.heldUntil(), sample.reachedBy())) {
            cover(previous.reachedBy(), sample.reachedBy());
        }
        previous = sample.revision() == previous.revision() ? previous.and(sample) : sample;
        cover(previous.reachedBy(), previous.heldUntil());
    }

    private static boolean isClose(Instant earlier, Instant later) {
        return !later.minus(RESOLUTION).isAfter(earlier);
    }

    private void cover(Instant from, Instant until) {
        if (from.isAfter(until)) {
            return;
        }
        Instant start = periodOf(from).map(Map.Entry::getKey).orElse(from);
        Map<Instant, Instant> overlapping = covered.subMap(start, true, until, true);
        Instant end = overlapping.values().stream().reduce(until, Timeline::later);
        overlapping.clear();
        covered.put(start, end);
    }

    private Optional<Map.Entry<Instant, Instant>> periodOf(Instant time) {
        return Optional.ofNullable(covered.floorEntry(time)).filter(period -> !time.isAfter(period.getValue()));
    }

    public boolean covers(Instant time) {
        return periodOf(time).isPresent();
    }

    /** Returns the highest revision that a sample shows the cluster to have reached by the cutoff. */
    public long revisionAtCutoff() {
        return revisionAtCutoff;
    }

    /** Returns whether a sample from well after the cutoff has a lower revision, which only a wrong clock causes. */
    public boolean contradicts(long revision) {
        return lowestRevisionAfterCutoff < revision;
    }

    /** Returns the first covered time, as a whole second if the next one is covered too. */
    public Instant earliestTime() {
        Instant second = snapshotTime.plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS);
        return covers(second) ? second : snapshotTime;
    }

    /** Returns the last covered time up to the cutoff, rounded down to a second if that is covered too. */
    public Optional<Instant> latestTime() {
        return Optional.ofNullable(covered.floorEntry(cutoff)).map(period -> {
            Instant end = period.getValue().isBefore(cutoff) ? period.getValue() : cutoff;
            return Stream.of(end.truncatedTo(ChronoUnit.SECONDS), end.truncatedTo(ChronoUnit.MILLIS))
                    .filter(time -> !time.isBefore(later(period.getKey(), snapshotTime)))
                    .findFirst()
                    .orElse(end);
        });
    }

    /**
     * Returns when the cluster was at the last revision.
     *
     * @param receivedAt when the recorder received that revision, if that is known
     */
    public StateTime timeOfLastRevision(Optional<Instant> receivedAt) {
        if (lastRevisionSampled) {
            return new StateTime.Proven(later(heldUntil, snapshotTime));
        }
        return Stream.concat(receivedAt.stream(), Stream.ofNullable(lastRevisionReachedBy))
                .min(Instant::compareTo)
                .<StateTime>map(
                        time -> isClose(heldUntil, time) ? new StateTime.Proven(time) : new StateTime.NoLaterThan(time))
                .orElseGet(StateTime.Unknown::new);
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }
}
