package io.davit.operator.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteRateTest {
    private WriteRate rate = WriteRate.NONE;
    private long now;

    @Test
    void loopGetsOneWriteAfterEachDelayWhichGrowsToAMinute() {
        write(20, Duration.ZERO);

        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            delays.add(rate.delay(now).toSeconds());
            write(1, rate.delay(now));
        }

        assertThat(delays).containsExactly(2L, 4L, 8L, 16L, 32L, 64L, 64L);
    }

    @Test
    void slowWritesAreNoLoop() {
        write(100, Duration.ofSeconds(4));

        assertThat(rate.delay(now)).isZero();
    }

    @Test
    void loopEndsWhenTheObjectStaysAsItIs() {
        write(30, Duration.ZERO);

        write(1, Duration.ofMinutes(3));

        assertThat(rate.delay(now)).isZero();
    }

    private void write(int count, Duration pause) {
        for (int i = 0; i < count; i++) {
            now += pause.toNanos();
            rate = rate.afterUnexplainedWrite(0, now);
        }
    }
}
