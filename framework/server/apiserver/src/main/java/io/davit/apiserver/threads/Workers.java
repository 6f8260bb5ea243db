package io.davit.apiserver.threads;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Threads that compute what the event loop must not.
 *
 * <p>They are few, so that many such requests don't hold many results in memory. They are threads of the system, which lets others have their turn
 * in between: a virtual thread that computes for a second holds up all that wait for its processor.
 */
public final class Workers {

    private static final int THREADS = Math.max(4, Runtime.getRuntime().availableProcessors());
    private static final Duration IDLE = Duration.ofSeconds(10);

    /** For what may take seconds: lists that are converted, caches that are filled, documents that are made. */
    public static final Executor LONG = pool("long-");

    /** For what takes milliseconds, and must not wait for the others: one large object, the beginning of a watch. */
    public static final Executor SHORT = pool("short-");

    private Workers() {}

    private static Executor pool(String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE.toSeconds(),
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name, 0).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
