package io.davit.operator.runtime.apply;

import java.time.Duration;

/** Postpones a write, because another client reverts each one, or because a method returns a different result each time. */
public final class WriteLoopException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Duration delay;

    WriteLoopException(String message, Duration delay) {
        super(message);
        this.delay = delay;
    }

    /** Returns how long the write must wait. */
    public Duration delay() {
        return delay;
    }
}
