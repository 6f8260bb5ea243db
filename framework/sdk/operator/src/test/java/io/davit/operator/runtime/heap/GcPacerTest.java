package io.davit.operator.runtime.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class GcPacerTest {

    private static final double IDLE_CPU = 0.01;
    private static final double BUSY_CPU = 0.5;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final GcPacer pacer = new GcPacer(100);

    @Test
    void neverCollectsAHeapThatHasNotGrown() {
        assertThat(pacer.isDue(100, IDLE_CPU, SECOND)).isFalse();
        assertThat(pacer.isDue(110, IDLE_CPU, SECOND)).isFalse();
    }

    @Test
    void toleratesMoreGrowthWhileTheProcessIsBusy() {
        assertThat(pacer.isDue(150, BUSY_CPU, SECOND)).isFalse();
        assertThat(pacer.isDue(150, IDLE_CPU, SECOND)).isTrue();
        assertThat(pacer.isDue(200, BUSY_CPU, SECOND)).isTrue();
    }

    @Test
    void toleratesLessGrowthOnceThePauseIsAmortized() {
        pacer.recordCollection(100, Duration.ofMillis(400));

        assertThat(pacer.isDue(140, BUSY_CPU, Duration.ofSeconds(19))).isFalse();
        assertThat(pacer.isDue(140, BUSY_CPU, SECOND)).isTrue();
        assertThat(pacer.isDue(120, BUSY_CPU, SECOND)).isFalse();
    }

    @Test
    void doesNotRepeatACollectionThatFreedNothing() {
        pacer.recordCollection(200, SECOND);

        assertThat(pacer.isDue(200, IDLE_CPU, SECOND)).isFalse();
    }

    @Test
    void measuresGrowthFromWhereTheJvmHasShrunkTheHeap() {
        assertThat(pacer.isDue(50, BUSY_CPU, SECOND)).isFalse();
        assertThat(pacer.isDue(100, BUSY_CPU, SECOND)).isTrue();
    }
}
