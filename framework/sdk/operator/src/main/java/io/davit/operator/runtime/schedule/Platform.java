package io.davit.operator.runtime.schedule;

import io.davit.model.internal.Uuids;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/**
 * The threads, timers, monotonic clock and random source of a process. The runtime takes them from nowhere else, so that
 * a simulation can decide what runs when.
 */
public interface Platform {

    /** The JVM's own. Its random source is fit for keys. */
    Platform SYSTEM = new SystemPlatform();

    /** What a task needs of its thread. */
    enum ThreadType {
        VIRTUAL,

        /** A platform thread, which runs even while all carriers of virtual threads are busy. */
        DAEMON,

        /** A platform thread that keeps the JVM alive. */
        USER
    }

    /** Returns a monotonic time, like {@link System#nanoTime()}. */
    long nanoTime();

    RandomGenerator random();

    /** Returns a thread that has not started. */
    Thread newThread(ThreadType type, String name, Runnable task);

    /** Starts a task on a virtual thread after a delay, unless the result is cancelled before. */
    Future<?> schedule(String name, Duration delay, Runnable task);

    /** Returns whether the future has completed in time, normally or not. */
    boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException;

    /** Waits for the end of a thread from {@link #newThread}, up to the timeout. */
    void join(Thread thread, Duration timeout) throws InterruptedException;

    default void sleep(Duration time) throws InterruptedException {
        await(new CompletableFuture<>(), time);
    }

    /** Starts a task on a virtual thread. */
    default void start(String name, Runnable task) {
        newThread(ThreadType.VIRTUAL, name, task).start();
    }

    default String randomUuid() {
        return Uuids.random(random());
    }
}
