package io.davit.registry.cache;

import java.util.concurrent.atomic.AtomicLong;

/** Bytes of which many may take a part, as long as there are some left. */
final class Budget {

    private final long limit;
    private final AtomicLong taken = new AtomicLong();

    Budget(long limit) {
        this.limit = limit;
    }

    /** Whether they were left; what was taken is to be given back. */
    boolean take(long bytes) {
        if (taken.addAndGet(bytes) <= limit) {
            return true;
        }
        taken.addAndGet(-bytes);
        return false;
    }

    void giveBack(long bytes) {
        taken.addAndGet(-bytes);
    }
}
