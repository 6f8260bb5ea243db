package io.davit.apiserver.flowcontrol;

import java.util.concurrent.atomic.AtomicBoolean;

/** The seats that a request holds while it executes. A watch holds them only during initialization. */
public final class Seat {

    /** The no-op seat of requests that need none. */
    public static final Seat NONE = new Seat(() -> {});

    private final AtomicBoolean held = new AtomicBoolean(true);
    private final Runnable onRelease;

    Seat(Runnable onRelease) {
        this.onRelease = onRelease;
    }

    /** Releases the seat. Only the first call has an effect. */
    public void release() {
        if (this != NONE && held.compareAndSet(true, false)) {
            onRelease.run();
        }
    }
}
