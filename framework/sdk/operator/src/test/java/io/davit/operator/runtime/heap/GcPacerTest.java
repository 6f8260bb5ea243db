package io.davit.operator.runtime.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class GcPacerTest {

    private static final double IDLE_CPU = 0.01;
    private static final double BUSY_CPU = 0.5;
    private static final Duration ONE_SECOND = Duration.ofSeconds(1);

    private final GcPacer pacer = new GcPacer(100);

    @Test
    void neverCollectsAHeapThatHasNotGrown() {
        assertThat(pacer.isCollectionDue(100, IDLE_CPU, ONE_SECOND)).isFalse();
        assertThat(pacer.isCollectionDue(110, IDLE_CPU, ONE_SECOND)).isFalse();
    }

    @Test
    void toleratesMoreGrowthWhileTheProcessIsBusy() {
        assertThat(pacer.isCollectionDue(150, BUSY_CPU, ONE_SECOND)).isFalse();
        assertThat(pacer.isCollectionDue(150, IDLE_CPU, ONE_SECOND)).isTrue();
        assertThat(pacer.isCollectionDue(200, BUSY_CPU, ONE_SECOND)).isTrue();
    }

    @Test
    void lowersGrowthThresholdLongAfterLastGcPause() {
        pacer.recordCollection(100, Duration.ofMillis(400));

        assertThat(pacer.isCollectionDue(140, BUSY_CPU, Duration.ofSeconds(19))).isFalse();
        assertThat(pacer.isCollectionDue(140, BUSY_CPU, ONE_SECOND)).isTrue();
        assertThat(pacer.isCollectionDue(120, BUSY_CPU, ONE_SECOND)).isFalse();
    }

    @Test
    void doesNotRepeatACollectionThatFreedNothing() {
        pacer.recordCollection(200, ONE_SECOND);

        assertThat(pacer.isCollectionDue(200, IDLE_CPU, ONE_SECOND)).isFalse();
    }

    @Test
    void lowersBaselineWhenJvmShrinksHeap() {
        assertThat(pacer.isCollectionDue(50, BUSY_CPU, ONE_SECOND)).isFalse();
        assertThat(pacer.isCollectionDue(100, BUSY_CPU, ONE_SECOND)).isTrue();
    }
}
