package io.davit.operator.runtime.schedule;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/** Real threads and real time. One thread serves all timers, and ends when there are none. */
final class SystemPlatform implements Platform {

    private final RandomGenerator random = new SecureRandom();
    private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform()
                    .daemon()
                    .name("operator-alarms")
                    .inheritInheritableThreadLocals(false)
                    .factory());

    SystemPlatform() {
        timers.setRemoveOnCancelPolicy(true);
        timers.setKeepAliveTime(1, TimeUnit.MINUTES);
        timers.allowCoreThreadTimeOut(true);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Thread newThread(ThreadType type, String name, Runnable task) {
        Thread.Builder builder = type == ThreadType.VIRTUAL
                ? Thread.ofVirtual()
                : Thread.ofPlatform().daemon(type == ThreadType.DAEMON);
        return builder.name(name).unstarted(task);
    }

    @Override
    public Future<?> schedule(String name, Duration delay, Runnable task) {
        // Created now, so that it inherits the caller's class loader.
        Thread thread = newThread(ThreadType.VIRTUAL, name, task);
        return timers.schedule(thread::start, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
        try {
            future.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            return future.isDone();
        }
    }

    @Override
    public void join(Thread thread, Duration timeout) throws InterruptedException {
        if (thread.isAlive()) {
            thread.join(timeout);
        }
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }
}
