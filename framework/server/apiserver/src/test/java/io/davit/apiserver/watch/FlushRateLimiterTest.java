package io.davit.apiserver.watch;

import static io.davit.apiserver.watch.FlushRateLimiter.BURST;
import static io.davit.apiserver.watch.FlushRateLimiter.INTERVAL_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlushRateLimiterTest {

    private final FlushRateLimiter limiter = new FlushRateLimiter(0);

    @Test
    void doesNotDelayFlushesAtSteadyRate() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(limiter.reserveDelayNanos(i * INTERVAL_NANOS)).isZero();
        }
    }

    @Test
    void throttlesAfterABurstAndRecoversWhenIdle() {
        for (int i = 0; i < BURST; i++) {
            assertThat(limiter.reserveDelayNanos(0)).isZero();
        }
        long now = 0;
        for (int i = 0; i < 1_000; i++) {
            assertThat(limiter.reserveDelayNanos(now)).isEqualTo(INTERVAL_NANOS);
            now += INTERVAL_NANOS;
        }
        assertThat(limiter.reserveDelayNanos(now + 2 * INTERVAL_NANOS)).isZero();
    }
}
