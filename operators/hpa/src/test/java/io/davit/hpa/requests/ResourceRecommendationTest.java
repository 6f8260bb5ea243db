package io.davit.hpa.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.hpa.decision.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResourceRecommendationTest {

    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");

    /** One a minute. */
    private static List<Sample> usageSamples(int minutes, LongUnaryOperator milli) {
        return LongStream.range(0, minutes)
                .mapToObj(minute -> new Sample(
                        milli.applyAsLong(minute), START.plus(Duration.ofMinutes(minute)), Duration.ofMinutes(1)))
                .toList();
    }

    @Test
    void recommendsThe90thPercentilePlusAMargin() {
        ResourceRecommendation advice = ResourceRecommendation.forCpu(usageSamples(1000, minute -> minute % 100 + 1), 1)
                .orElseThrow();

        assertThat(advice.target()).hasToString("105m"); // 91 and 15 %: later values count a little more
        assertThat(advice.lowerBound()).hasToString("59m"); // 51 and 15 %
    }

    @Test
    void confidenceGrowsWithMoreSamples() {
        assertThat(ResourceRecommendation.forCpu(usageSamples(1441, unused -> 100), 1)
                        .orElseThrow()
                        .upperBound())
                .hasToString("230m"); // a day doubles it
        assertThat(ResourceRecommendation.forCpu(usageSamples(7 * 1440 + 1, unused -> 100), 1)
                        .orElseThrow()
                        .upperBound())
                .hasToString("132m"); // a week adds a seventh
    }

    @Test
    void weightsRecentSamplesHigher() {
        List<Sample> quieter = usageSamples(8 * 1440, minute -> minute < 4 * 1440 ? 1000 : 100);

        assertThat(ResourceRecommendation.forCpu(quieter, 1).orElseThrow().target())
                .hasToString("115m");
    }

    @Test
    void usesDailyPeaksForMemory() {
        long mebi = 1000L * 1024 * 1024;

        assertThat(ResourceRecommendation.forMemory(usageSamples(1440, minute -> (minute == 7 ? 1000 : 300) * mebi), 1)
                        .orElseThrow()
                        .target())
                .hasToString("1150Mi");
    }

    @Test
    void dividesThePodMinimumAmongContainers() {
        assertThat(ResourceRecommendation.forCpu(usageSamples(10, unused -> 0), 1)
                        .orElseThrow()
                        .target())
                .hasToString("25m");
        assertThat(ResourceRecommendation.forMemory(usageSamples(10, unused -> 0), 2)
                        .orElseThrow()
                        .target())
                .hasToString("125Mi");
        assertThat(ResourceRecommendation.forCpu(List.of(), 1)).isEmpty();
    }
}
