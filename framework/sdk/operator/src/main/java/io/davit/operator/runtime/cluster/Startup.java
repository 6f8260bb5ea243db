package io.davit.operator.runtime.cluster;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts one operator, one controller or the reconcilers of java-operator-sdk, independently of all others. */
final class Startup {

    private static final Logger LOG = LoggerFactory.getLogger(Startup.class);
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(2);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(30));

    private final String name;
    private final Runnable attempt;
    private final BooleanSupplier isHealthy;
    private final Platform platform;
    private volatile @Nullable Thread thread;
    private volatile boolean cancelled;
    private volatile boolean started;
    private volatile @Nullable String failure;

    /**
     * @param attempt blocks until the caches have synced, and can be repeated after it has thrown
     * @param isHealthy whether the watches are connected after the start
     */
    Startup(String name, Runnable attempt, BooleanSupplier isHealthy, Platform platform) {
        this.name = name;
        this.attempt = attempt;
        this.isHealthy = isHealthy;
        this.platform = platform;
    }

    String name() {
        return name;
    }

    boolean isStarted() {
        return started;
    }

    /** Whether it has started, and its watches are connected. */
    boolean isWatching() {
        return started && isHealthy.getAsBoolean();
    }

    /** Whether the first attempt has ended. */
    boolean isSettled() {
        return started || failure != null;
    }

    /** Returns why the last attempt has failed, unless a later one has succeeded. */
    @Nullable
    String failure() {
        return started ? null : failure;
    }

    /** Makes one attempt on the calling thread. */
    void run() {
        attempt.run();
        started = true;
    }

    /**
     * Makes attempts until one succeeds.
     *
     * @param onAttempt called after each
     */
    void runInBackground(Runnable onAttempt) {
        // java-operator-sdk holds monitors during requests, which would pin a virtual thread on Java 21.
        Thread created = platform.newThread(Platform.ThreadType.DAEMON, "start of " + name, () -> retry(onAttempt));
        thread = created;
        created.start();
    }

    private void retry(Runnable onAttempt) {
        for (Duration delay = BACKOFF.initial(); !cancelled; delay = BACKOFF.next(delay)) {
            try {
                run();
            } catch (RuntimeException | LinkageError e) {
                recordFailure(e);
            }
            onAttempt.run();
            if (started) {
                return;
            }
            try {
                platform.sleep(delay);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void recordFailure(Throwable cause) {
        Causes.findOutOfMemoryError(cause).ifPresent(Causes::reportUncaught);
        String message = Causes.describe(cause);
        if (!cancelled && !message.equals(failure)) {
            LOG.warn("{} cannot start yet: {}", name, message);
            LOG.debug("{} cannot start yet", name, cause);
            failure = message;
        }
    }

    /** Interrupts the attempts without waiting. */
    void cancel() {
        cancelled = true;
        if (!started && thread instanceof Thread running) {
            running.interrupt();
        }
    }

    /** Waits briefly for the end of a cancelled attempt, so that it starts nothing that has been closed. */
    void awaitCancellation() {
        try {
            if (!started && thread instanceof Thread running) {
                platform.join(running, CANCEL_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
