package io.davit.model.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ConcurrentlyTest {

    @Test
    void preservesOrderAndLimitsConcurrency() {
        Phaser pairs = new Phaser(2);
        AtomicInteger running = new AtomicInteger();

        List<Integer> squares = Concurrently.map(List.of(1, 2, 3, 4), 2, number -> {
            assertThat(running.incrementAndGet()).isLessThanOrEqualTo(2);
            pairs.arriveAndAwaitAdvance();
            running.decrementAndGet();
            return number * number;
        });

        assertThat(squares).containsExactly(1, 4, 9, 16);
    }

    @Test
    void rethrowsFailureAfterInterruptingRemainingCalls() {
        RuntimeException failure = new IllegalStateException();
        AtomicInteger interrupted = new AtomicInteger();

        assertThatThrownBy(() -> Concurrently.map(List.of(1, 2, 3), 2, number -> {
                    if (number == 1) {
                        throw failure;
                    }
                    try {
                        return new SynchronousQueue<Integer>().take();
                    } catch (InterruptedException e) {
                        return interrupted.incrementAndGet();
                    }
                }))
                .isSameAs(failure);
        assertThat(interrupted).hasValue(1);
    }
}
