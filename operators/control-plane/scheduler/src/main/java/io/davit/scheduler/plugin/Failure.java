package io.davit.scheduler.plugin;

/** A scheduling error: an extender or another dependency did not respond, or its data is invalid. */
public final class Failure extends RuntimeException {

    private static final long serialVersionUID = 1;

    public Failure(String message) {
        super(message);
    }
}
