package io.davit.apiserver.watch;

import static io.davit.apiserver.watch.FlushRateLimiter.BURST;
import static io.davit.apiserver.watch.FlushRateLimiter.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlushRateLimiterTest {

    private final FlushRateLimiter rate = new FlushRateLimiter(0);

    @Test
    void aQuietWatchNeverWaits() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(rate.take(i * INTERVAL)).isZero();
        }
    }

    @Test
    void aBusyWatchWaitsAfterItsBurstAndRecoversInAPause() {
        for (int i = 0; i < BURST; i++) {
            assertThat(rate.take(0)).isZero();
        }
        long now = 0;
        for (int i = 0; i < 1_000; i++) {
            assertThat(rate.take(now)).isEqualTo(INTERVAL);
            now += INTERVAL;
        }
        assertThat(rate.take(now + 2 * INTERVAL)).isZero();
    }
}
