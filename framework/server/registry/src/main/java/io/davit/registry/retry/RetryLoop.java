package io.davit.registry.retry;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.storage.StoreException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task on a dedicated thread whenever it is woken. If the task is incomplete or throws anything, it is retried
 * with exponential backoff until it completes.
 */
public final class RetryLoop implements AutoCloseable {

    private static final Logger LOG = System.getLogger(RetryLoop.class.getName());

    private final BooleanSupplier task;
    private final ExponentialBackoff backoff;
    private final AtomicBoolean triggered = new AtomicBoolean();
    private final ScheduledExecutorService executor;

    /** Both fields are confined to the loop's thread. */
    private int retryCount;

    private @Nullable Future<?> scheduledRetry;

    /**
     * @param task the task, which returns true if it must be retried even without a further change
     * @param minBackoff the initial backoff, which doubles with each retry
     */
    public RetryLoop(String name, BooleanSupplier task, Duration minBackoff, Duration maxBackoff) {
        this.task = task;
        this.backoff = ExponentialBackoff.doubling(minBackoff, maxBackoff);
        this.executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
    }

    /**
     * Schedules a run without blocking. May be called from any thread; the run sees everything that happened before the
     * call.
     */
    public void trigger() {
        if (triggered.compareAndSet(false, true)) {
            try {
                executor.execute(this::run);
            } catch (RejectedExecutionException e) {
                LOG.log(Level.DEBUG, "the retry loop is closed");
            }
        }
    }

    /** Schedules the next run of a completed task after at most the given delay. */
    public void triggerAfter(Duration wait) {
        try {
            scheduledRetry = executor.schedule(this::trigger, wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "the retry loop is closed");
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void run() {
        triggered.set(false);
        Future<?> waiting = scheduledRetry;
        if (waiting != null) {
            waiting.cancel(false);
            scheduledRetry = null;
        }
        if (runAndCheckIfRetryNeeded()) {
            triggerAfter(backoff.delayAfter(retryCount++));
        } else {
            retryCount = 0;
        }
    }

    /** Also catches errors, which would otherwise stop the loop silently. */
    private boolean runAndCheckIfRetryNeeded() {
        try {
            return task.getAsBoolean();
        } catch (StoreException e) {
            if (!executor.isShutdown()) {
                LOG.log(
                        Level.WARNING,
                        Thread.currentThread().getName() + " failed to sync, will retry: " + e.getMessage());
            }
            return true;
        } catch (RuntimeException | Error e) {
            if (!executor.isShutdown()) {
                LOG.log(Level.ERROR, Thread.currentThread().getName() + " failed to sync, will retry", e);
            }
            return true;
        }
    }
}
