package io.davit.apiserver.threads;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Thread pools for CPU-bound work that must not run on the event loop.
 *
 * <p>The pools are small, to bound the number of results in memory. They use platform threads, which are preempted: a
 * virtual thread that computes for a second blocks all others on its carrier.
 */
public final class WorkerPools {

    private static final int THREAD_COUNT = Math.max(4, Runtime.getRuntime().availableProcessors());
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    /** For tasks that may take seconds, such as converting lists, filling caches and building documents. */
    public static final Executor LONG_TASK_EXECUTOR = newPool("long-");

    /**
     * For tasks that take milliseconds and must not queue behind long ones, such as encoding a large object or starting
     * a watch.
     */
    public static final Executor SHORT_TASK_EXECUTOR = newPool("short-");

    private WorkerPools() {}

    private static Executor newPool(String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREAD_COUNT,
                THREAD_COUNT,
                KEEP_ALIVE.toSeconds(),
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name, 0).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
