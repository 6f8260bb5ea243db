package io.davit.admission.application;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.SmartLifecycle;

/** Runs a task periodically on a dedicated thread. A failure is logged and retried within a minute. */
final class PeriodicTask implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private final String name;
    private final Duration interval;
    private final Runnable task;
    private final Semaphore wakeups = new Semaphore(0);
    private final Duration minBackoff;
    private volatile @Nullable Thread thread;

    PeriodicTask(String name, Duration interval, Runnable task) {
        this(name, interval, Duration.ZERO, task);
    }

    /** @param minBackoff limits how often a {@link #trigger} runs the task */
    PeriodicTask(String name, Duration interval, Duration minBackoff, Runnable task) {
        if (!interval.isPositive()) {
            throw new FailureAnalyzedException(
                    "The interval of the " + name + " is " + interval.toSeconds() + "s.",
                    "Set a positive interval, such as 10m.");
        }
        this.name = name;
        this.interval = interval;
        this.minBackoff = minBackoff;
        this.task = task;
    }

    /** Ends the current or next pause early. */
    void trigger() {
        wakeups.release();
    }

    @Override
    public void start() {
        Thread started = Thread.ofPlatform().name(name).unstarted(this::runLoop);
        thread = started;
        started.start();
    }

    private void runLoop() {
        try {
            while (isRunning()) {
                wakeups.drainPermits();
                Duration nextDelay = runOnce() ? interval : Collections.min(List.of(interval, RETRY_DELAY));
                Duration fixed = Collections.min(List.of(nextDelay, minBackoff));
                Thread.sleep(fixed);
                var _ = wakeups.tryAcquire(nextDelay.minus(fixed).toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            // The application is shutting down.
        }
    }

    private boolean runOnce() {
        try {
            task.run();
            return true;
        } catch (RuntimeException e) {
            if (isRunning()) {
                LOG.warn("The {} failed: {}", name, e.getMessage());
            }
            return false;
        }
    }

    @Override
    public void stop() {
        Thread running = thread;
        thread = null;
        if (running != null) {
            running.interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }
}
