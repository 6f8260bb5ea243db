package io.davit.storage;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A store in a database that several servers use at once. */
public interface SharedStore extends Store {

    /**
     * Opens a store, waiting for its database to become available.
     *
     * @param onWaiting receives the cause, once, if the first attempt fails
     */
    static <T extends Store> T openWhenAvailable(Supplier<T> opener, Duration timeout, Consumer<String> onWaiting) {
        long start = System.nanoTime();
        for (boolean first = true; ; first = false) {
            try {
                return opener.get();
            } catch (UnavailableException e) {
                if (System.nanoTime() - start > timeout.toNanos()
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (first) {
                    onWaiting.accept(String.valueOf(e.getMessage()));
                }
                LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
            }
        }
    }

    /**
     * Compacts periodically, in coordination with the other servers, until the result is closed.
     *
     * @param retention the minimum time for which history stays readable
     */
    AutoCloseable compactKeeping(Duration retention);

    /**
     * Registers a callback that runs once if this store can no longer follow the database. The store then rejects all calls,
     * and the server must restart.
     */
    void whenLost(Consumer<StoreException> callback);
}
