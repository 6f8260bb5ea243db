package io.davit.assembly;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a component on its own thread after the server is already serving, and stops it on close. Retries if startup
 * fails, because the first requests can time out on a busy machine.
 */
public final class BackgroundStarter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundStarter.class);
    private static final int MAX_ATTEMPTS = 10;

    /** One start attempt, which must leave nothing running if it fails. */
    public interface StartAttempt {

        /**
         * @return a callback that stops the component
         */
        Runnable start() throws InterruptedException;
    }

    private final String componentName;
    private @Nullable Thread starterThread;
    private @Nullable Runnable stopCallback;
    private boolean closed;

    /**
     * @param componentName a plural noun for log messages
     */
    public BackgroundStarter(String componentName) {
        this.componentName = componentName;
    }

    /**
     * @param onFailure called after the last failed attempt
     */
    public synchronized void start(StartAttempt attempt, Runnable onFailure) {
        starterThread =
                Thread.ofPlatform().name("start-" + componentName).start(() -> startWithRetries(attempt, onFailure));
    }

    private void startWithRetries(StartAttempt attempt, Runnable onFailure) {
        for (int left = MAX_ATTEMPTS; !isClosed(); left--) {
            try {
                registerStopCallback(attempt.start());
                return;
            } catch (InterruptedException e) {
                return; // only close() interrupts
            } catch (RuntimeException e) {
                if (isClosed()) {
                    return;
                }
                if (left == 1) {
                    LOG.error("The {} did not start: {}", componentName, e.getMessage(), e);
                    onFailure.run();
                    return;
                }
                LOG.warn("Retrying to start the {}: {}", componentName, e.getMessage());
            }
        }
    }

    private void registerStopCallback(Runnable stopAction) {
        synchronized (this) {
            if (!closed) {
                stopCallback = stopAction;
                return;
            }
        }
        stopAction.run();
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        Runnable stopping;
        Thread thread;
        synchronized (this) {
            closed = true;
            stopping = stopCallback;
            thread = starterThread;
        }
        if (stopping != null) {
            stopping.run();
        } else if (thread != null) {
            thread.interrupt();
        }
    }
}
