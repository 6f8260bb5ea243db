package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are milliseconds. The snapshot has revision 10 and the time 1010. */
class TimelineTest {

    private static final List<RevisionSample> SAMPLES = List.of(
            sample(10, 5_010, 5_000), // nothing changed while the snapshot was verified
            sample(12, 5_110, 5_100),
            sample(13, 5_210, 7_500),
            sample(20, 30_010, 31_200), // the operator was down
            sample(21, 45_000, 31_300), // a member that lags took long to respond
            sample(22, 45_110, 46_000),
            sample(23, 46_110, 50_000));

    private static Instant at(long millis) {
        return Instant.ofEpochMilli(millis);
    }

    private static RevisionSample sample(long revision, long reachedBy, long heldUntil) {
        return new RevisionSample(revision, at(reachedBy), at(heldUntil));
    }

    private static Timeline timeline(long lastRevision, long cutoff, List<RevisionSample> samples) {
        Timeline timeline = new Timeline(10, at(1_010), lastRevision, at(cutoff));
        timeline.addSnapshot(sample(10, 1_010, 1_000));
        samples.forEach(timeline::add);
        return timeline;
    }

    @ParameterizedTest
    @CsvSource({"1010, 10", "3000, 10", "5050, 10", "5150, 12", "7500, 13", "31000, 20", "45500, 22", "50000, 23"})
    void findsTheRevisionOfACoveredTime(long time, long revision) {
        Timeline timeline = timeline(23, time, SAMPLES);

        assertThat(timeline.covers(at(time))).isTrue();
        assertThat(timeline.revisionAtCutoff()).isEqualTo(revision);
        assertThat(timeline.contradicts(revision)).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a stopped operator, 23, 7501, 7000",
        "the end of its outage, 23, 30000, 7000",
        "a lagging member, 23, 40000, 31000",
        "after the last sample, 23, 50001, 50000",
        "changes that were sampled but never stored, 22, 48000, 46000"
    })
    void offersTheLatestCoveredTimeBeforeAGap(String name, long lastRevision, long time, long latest) {
        Timeline timeline = timeline(lastRevision, time, SAMPLES);

        assertThat(timeline.covers(at(time))).isFalse();
        assertThat(timeline.latestTime()).contains(at(latest));
        assertThat(timeline.covers(at(latest))).isTrue();
    }

    @Test
    void coversOnlyTheTimeOfASnapshotWithoutSamples() {
        Timeline timeline = timeline(10, 2_000, List.of());

        assertThat(timeline.covers(at(2_000))).isFalse();
        assertThat(timeline.earliestTime()).isEqualTo(at(1_010));
        assertThat(timeline.latestTime()).contains(at(1_010));
    }

    @Test
    void fillsTheGapOfOneRecorderWithTheSamplesOfAnother() {
        List<RevisionSample> first = List.of(sample(11, 2_000, 3_000), sample(14, 9_000, 9_500));
        assertThat(timeline(14, 6_000, first).covers(at(6_000))).isFalse();

        Timeline both = timeline(14, 6_000, first);
        List.of(sample(11, 2_500, 3_050), sample(12, 3_150, 8_000)).forEach(both::add);

        assertThat(both.covers(at(6_000))).isTrue();
        assertThat(both.revisionAtCutoff()).isEqualTo(12);
        assertThat(both.covers(at(8_500))).isFalse();
    }

    @Test
    void noticesAClockThatWasSetBack() {
        Timeline timeline = timeline(12, 5_000, List.of(sample(11, 2_000, 9_000), sample(12, 3_000, 8_000)));

        assertThat(timeline.contradicts(timeline.revisionAtCutoff())).isTrue();
    }

    @Test
    void datesARevision() {
        assertThat(timeline(13, 0, SAMPLES).timeOfLastRevision(Optional.empty()))
                .isEqualTo(new StateTime.Proven(at(7_500)));
        assertThat(timeline(11, 0, SAMPLES).timeOfLastRevision(Optional.of(at(5_050))))
                .isEqualTo(new StateTime.Proven(at(5_050)));
        assertThat(timeline(15, 0, SAMPLES).timeOfLastRevision(Optional.of(at(30_500))))
                .isEqualTo(new StateTime.NoLaterThan(at(30_010)));
        assertThat(timeline(15, 0, List.of()).timeOfLastRevision(Optional.empty()))
                .isEqualTo(new StateTime.Unknown());
    }
}
