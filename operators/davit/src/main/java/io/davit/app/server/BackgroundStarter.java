package io.davit.app.server;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a component on its own thread after the server is already serving, and stops it on close. Retries if startup
 * fails, because the first requests can time out on a busy machine.
 */
final class BackgroundStarter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundStarter.class);
    private static final int MAX_ATTEMPTS = 10;

    /** One start attempt, which must leave nothing running if it fails. */
    interface StartAttempt {

        /**
         * @return a callback that stops the component
         */
        Runnable start() throws InterruptedException;
    }

    private final String name;
    private @Nullable Thread starterThread;
    private @Nullable Runnable stopCallback;
    private boolean closed;

    /**
     * @param name a plural noun for log messages
     */
    BackgroundStarter(String name) {
        this.name = name;
    }

    /**
     * @param failed called after the last failed attempt
     */
    synchronized void start(StartAttempt part, Runnable failed) {
        starterThread = Thread.ofPlatform().name("start-" + name).start(() -> run(part, failed));
    }

    private void run(StartAttempt part, Runnable failed) {
        for (int left = MAX_ATTEMPTS; !isClosed(); left--) {
            try {
                register(part.start());
                return;
            } catch (InterruptedException e) {
                return; // only close() interrupts
            } catch (RuntimeException e) {
                if (isClosed()) {
                    return;
                }
                if (left == 1) {
                    LOG.error("The {} did not start: {}", name, e.getMessage(), e);
                    failed.run();
                    return;
                }
                LOG.warn("Retrying to start the {}: {}", name, e.getMessage());
            }
        }
    }

    private void register(Runnable started) {
        synchronized (this) {
            if (!closed) {
                stopCallback = started;
                return;
            }
        }
        started.run();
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
