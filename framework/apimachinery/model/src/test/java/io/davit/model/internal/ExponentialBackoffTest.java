package io.davit.model.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExponentialBackoffTest {

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

    @ParameterizedTest
    @CsvSource({"-1, 1, 2", "0, 1, 2", "1, 2, 4", "4, 16, 30", "5, 30, 30", "64, 30, 30", "2147483647, 30, 30"})
    void doublesUpToTheMaximum(int previousFailures, long seconds, long nextSeconds) {
        Duration delay = BACKOFF.delayAfter(previousFailures);

        assertThat(delay).hasSeconds(seconds);
        assertThat(BACKOFF.next(delay)).hasSeconds(nextSeconds);
    }
}
