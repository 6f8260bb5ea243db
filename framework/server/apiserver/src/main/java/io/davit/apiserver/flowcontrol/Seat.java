package io.davit.apiserver.flowcontrol;

import java.util.concurrent.atomic.AtomicBoolean;

/** The seats that a request holds while it executes. A watch holds them only during initialization. */
public final class Seat {

    /** The no-op seat of requests that need none. */
    public static final Seat NONE = new Seat(() -> {});

    private final AtomicBoolean taken = new AtomicBoolean(true);
    private final Runnable whenFree;

    Seat(Runnable whenFree) {
        this.whenFree = whenFree;
    }

    /** Releases the seat. Only the first call has an effect. */
    public void free() {
        if (this != NONE && taken.compareAndSet(true, false)) {
            whenFree.run();
        }
    }
}
