package io.davit.operator.runtime.heap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GcPacerTest {

    private static final double IDLE = 0.01;
    private static final double BUSY = 0.5;

    private final GcPacer pacer = new GcPacer(100);

    @Test
    void neverCollectsAHeapThatHasNotGrown() {
        assertThat(pacer.isDue(100, IDLE)).isFalse();
        assertThat(pacer.isDue(110, IDLE)).isFalse();
    }

    @Test
    void toleratesMoreGrowthWhileTheProcessIsBusy() {
        assertThat(pacer.isDue(150, BUSY)).isFalse();
        assertThat(pacer.isDue(150, IDLE)).isTrue();
        assertThat(pacer.isDue(200, BUSY)).isTrue();
    }

    @Test
    void doesNotRepeatACollectionThatFreedNothing() {
        pacer.collected(200);

        assertThat(pacer.isDue(200, IDLE)).isFalse();
    }

    @Test
    void measuresGrowthFromWhereTheJvmHasShrunkTheHeap() {
        assertThat(pacer.isDue(50, BUSY)).isFalse();
        assertThat(pacer.isDue(100, BUSY)).isTrue();
    }
}
