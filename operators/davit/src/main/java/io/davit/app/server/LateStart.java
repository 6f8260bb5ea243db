package io.davit.app.server;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a part beside a server that already serves, in a thread of its own, and stops it. While a machine is busy, the first answers may take too
 * long: then it tries again.
 */
final class LateStart implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LateStart.class);
    private static final int TRIES = 10;

    /** One try. Where it fails, it leaves nothing running. */
    interface Part {

        /** @return what stops the part */
        Runnable start() throws InterruptedException;
    }

    private final String name;
    private @Nullable Thread starting;
    private @Nullable Runnable stop;
    private boolean closed;

    /** @param name what starts, in the plural, for messages */
    LateStart(String name) {
        this.name = name;
    }

    /** @param failed is run after the last try */
    synchronized void start(Part part, Runnable failed) {
        starting = Thread.ofPlatform().name("start-" + name).start(() -> run(part, failed));
    }

    private void run(Part part, Runnable failed) {
        for (int left = TRIES; !isClosed(); left--) {
            try {
                keep(part.start());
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

    private void keep(Runnable started) {
        synchronized (this) {
            if (!closed) {
                stop = started;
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
            stopping = stop;
            thread = starting;
        }
        if (stopping != null) {
            stopping.run();
        } else if (thread != null) {
            thread.interrupt();
        }
    }
}
