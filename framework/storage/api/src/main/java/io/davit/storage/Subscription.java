package io.davit.storage;

/**
 * A handle for a running watch. After {@link #close()} returns, only a delivery that is already in progress may
 * complete.
 */
public interface Subscription extends AutoCloseable {

    @Override
    void close();
}
