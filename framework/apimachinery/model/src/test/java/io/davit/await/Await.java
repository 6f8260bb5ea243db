package io.davit.await;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility with the defaults of Davit's tests. Other modules get it from this module's test jar. */
public final class Await {

    private Await() {}

    /**
     * Polls on the calling thread, first without delay and then at intervals that grow to 100 ms, because most conditions send a request.
     * An exception from the condition fails the wait; an uncaught exception in
     * another thread, which fault injection causes on purpose, does not.
     */
    public static ConditionFactory atMost(Duration timeout) {
        return Awaitility.await()
                .atMost(timeout)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval((count, previous) -> Duration.ofMillis(Math.min(10L * count, 100)))
                .dontCatchUncaughtExceptions();
    }
}
