package io.davit.registry.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RetryLoopTest {

    private final BlockingQueue<Long> runTimes = new LinkedBlockingQueue<>();

    @Test
    void runsWheneverTriggered() throws InterruptedException {
        try (RetryLoop loop = createLoop(() -> false)) {
            loop.trigger();
            awaitNextRun();
            assertThat(runTimes.poll(200, TimeUnit.MILLISECONDS)).isNull();
            loop.trigger();
            awaitNextRun();
        }
    }

    @Test
    void backsOffBetweenRetries() throws InterruptedException {
        try (RetryLoop loop = createLoop(() -> true)) {
            loop.trigger();
            List<Long> waits = new ArrayList<>();
            long last = awaitNextRun();
            for (int i = 0; i < 5; i++) {
                long now = awaitNextRun();
                waits.add(TimeUnit.NANOSECONDS.toMillis(now - last));
                last = now;
            }
            assertThat(waits.get(0)).isGreaterThanOrEqualTo(19);
            assertThat(waits.get(1)).isGreaterThanOrEqualTo(39);
            assertThat(waits.get(2)).isGreaterThanOrEqualTo(79);
            assertThat(waits.get(3)).isGreaterThanOrEqualTo(159);
            assertThat(waits.get(4)).as("never longer than the longest").isBetween(159L, 1500L);
        }
    }

    @Test
    void runsImmediatelyWhenTriggeredDuringBackoff() throws InterruptedException {
        try (RetryLoop loop = new RetryLoop(
                "test",
                () -> {
                    runTimes.add(System.nanoTime());
                    return true;
                },
                Duration.ofHours(1),
                Duration.ofHours(1))) {
            loop.trigger();
            awaitNextRun();
            loop.trigger();
            awaitNextRun();
        }
    }

    @Test
    void retriesAfterTaskThrowsError() throws InterruptedException {
        AtomicBoolean failed = new AtomicBoolean();
        try (RetryLoop loop = createLoop(() -> {
            if (failed.compareAndSet(false, true)) {
                throw new StackOverflowError("of the test");
            }
            return false;
        })) {
            loop.trigger();
            awaitNextRun();
            awaitNextRun();
            assertThat(failed).isTrue();
        }
    }

    private interface Step {
        boolean attempt();
    }

    private RetryLoop createLoop(Step step) {
        return new RetryLoop(
                "test",
                () -> {
                    runTimes.add(System.nanoTime());
                    return step.attempt();
                },
                Duration.ofMillis(20),
                Duration.ofMillis(160));
    }

    private long awaitNextRun() throws InterruptedException {
        Long at = runTimes.poll(10, TimeUnit.SECONDS);
        assertThat(at).as("a step").isNotNull();
        return at == null ? 0 : at;
    }
}
