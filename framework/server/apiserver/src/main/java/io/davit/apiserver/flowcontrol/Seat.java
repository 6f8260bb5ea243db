package io.davit.apiserver.flowcontrol;

import java.util.concurrent.atomic.AtomicBoolean;

/** What a request keeps while it is answered; a watch, only until it has begun. */
public final class Seat {

    /** Of requests that need none. */
    public static final Seat NONE = new Seat(() -> {});

    private final AtomicBoolean taken = new AtomicBoolean(true);
    private final Runnable whenFree;

    Seat(Runnable whenFree) {
        this.whenFree = whenFree;
    }

    /** Somebody else may have it now; only the first call counts. */
    public void free() {
        if (this != NONE && taken.compareAndSet(true, false)) {
            whenFree.run();
        }
    }
}
