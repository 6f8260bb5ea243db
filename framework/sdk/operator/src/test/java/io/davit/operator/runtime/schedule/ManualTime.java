package io.davit.operator.runtime.schedule;

import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** The system's platform, with a monotonic clock that a test sets. */
public record ManualTime(LongSupplier nanos) implements Platform {

    public OperatorClock clock() {
        return new OperatorClock(Clock.systemUTC(), this);
    }

    @Override
    public long nanoTime() {
        return nanos.getAsLong();
    }

    @Override
    public RandomGenerator random() {
        return SYSTEM.random();
    }

    @Override
    public Thread newThread(ThreadType type, String name, Runnable task) {
        return SYSTEM.newThread(type, name, task);
    }

    @Override
    public Future<?> schedule(String name, Duration delay, Runnable task) {
        return SYSTEM.schedule(name, delay, task);
    }

    @Override
    public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
        return SYSTEM.await(future, timeout);
    }

    @Override
    public void join(Thread thread, Duration timeout) throws InterruptedException {
        SYSTEM.join(thread, timeout);
    }
}
