package io.davit.apiserver.watch;

import static io.davit.apiserver.watch.FlushRateLimiter.BURST;
import static io.davit.apiserver.watch.FlushRateLimiter.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlushRateLimiterTest {

    private final FlushRateLimiter limiter = new FlushRateLimiter(0);

    @Test
    void anIdleWatchIsNeverDelayed() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(limiter.reserve(i * INTERVAL)).isZero();
        }
    }

    @Test
    void throttlesAfterABurstAndRecoversWhenIdle() {
        for (int i = 0; i < BURST; i++) {
            assertThat(limiter.reserve(0)).isZero();
        }
        long now = 0;
        for (int i = 0; i < 1_000; i++) {
            assertThat(limiter.reserve(now)).isEqualTo(INTERVAL);
            now += INTERVAL;
        }
        assertThat(limiter.reserve(now + 2 * INTERVAL)).isZero();
    }
}
