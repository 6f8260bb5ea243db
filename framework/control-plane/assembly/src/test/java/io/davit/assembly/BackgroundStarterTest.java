package io.davit.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BackgroundStarterTest {

    private final AtomicInteger attempts = new AtomicInteger();
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch failed = new CountDownLatch(1);
    private final BackgroundStarter starter = new BackgroundStarter("parts");

    @Test
    void retriesUntilTheComponentStarts() throws InterruptedException {
        starter.start(
                () -> {
                    if (attempts.incrementAndGet() < 3) {
                        throw new IllegalStateException("too busy");
                    }
                    started.countDown();
                    return stopped::countDown;
                },
                failed::countDown);
        await(started);
        starter.close();
        await(stopped);
        assertThat(attempts).hasValue(3);
        assertThat(failed.getCount()).isOne();
    }

    @Test
    void reportsAComponentThatNeverStarts() throws InterruptedException {
        starter.start(
                () -> {
                    attempts.incrementAndGet();
                    throw new IllegalStateException("too busy");
                },
                failed::countDown);
        await(failed);
        starter.close();
        assertThat(attempts).hasValue(10);
    }

    @Test
    void stopsAComponentThatStartsAfterClose() throws InterruptedException {
        starter.start(
                () -> {
                    started.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        // it starts nevertheless
                    }
                    return stopped::countDown;
                },
                failed::countDown);
        await(started);
        starter.close();
        await(stopped);
        assertThat(failed.getCount()).isOne();
    }

    private static void await(CountDownLatch latch) throws InterruptedException {
        assertThat(latch.await(10, TimeUnit.SECONDS)).isTrue();
    }
}
