package io.davit.storage.watch;

import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import java.util.function.Consumer;

/** An engine's retained change history. */
@FunctionalInterface
public interface History {

    /**
     * Passes every change with {@code after < revision <= upTo} to the consumer, in order.
     *
     * @throws CompactedException if some of them have been compacted
     */
    void replay(long after, long upTo, Consumer<Change> consumer);
}
