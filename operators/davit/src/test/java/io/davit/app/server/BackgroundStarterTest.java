package io.davit.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BackgroundStarterTest {

    private final AtomicInteger tries = new AtomicInteger();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch failed = new CountDownLatch(1);
    private final BackgroundStarter late = new BackgroundStarter("parts");

    @Test
    void triesAgainUntilThePartStarts() throws InterruptedException {
        late.start(
                () -> {
                    if (tries.incrementAndGet() < 3) {
                        throw new IllegalStateException("too busy");
                    }
                    begun.countDown();
                    return stopped::countDown;
                },
                failed::countDown);
        await(begun);
        late.close();
        await(stopped);
        assertThat(tries).hasValue(3);
        assertThat(failed.getCount()).isOne();
    }

    @Test
    void saysWhenThePartNeverStarts() throws InterruptedException {
        late.start(
                () -> {
                    tries.incrementAndGet();
                    throw new IllegalStateException("too busy");
                },
                failed::countDown);
        await(failed);
        late.close();
        assertThat(tries).hasValue(10);
    }

    @Test
    void stopsAPartThatStartsAfterTheEnd() throws InterruptedException {
        late.start(
                () -> {
                    begun.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        // it starts nevertheless
                    }
                    return stopped::countDown;
                },
                failed::countDown);
        await(begun);
        late.close();
        await(stopped);
        assertThat(failed.getCount()).isOne();
    }

    private static void await(CountDownLatch latch) throws InterruptedException {
        assertThat(latch.await(10, TimeUnit.SECONDS)).isTrue();
    }
}
