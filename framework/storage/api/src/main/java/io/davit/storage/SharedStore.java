package io.davit.storage;

import java.time.Duration;
import java.util.function.Consumer;

/** A store in a database that several servers use at once. */
public interface SharedStore extends Store {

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
