package io.davit.hpa.replay;

/** Signals an invalid load or spec change. */
public final class ReplayException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ReplayException(String message) {
        super(message);
    }
}
