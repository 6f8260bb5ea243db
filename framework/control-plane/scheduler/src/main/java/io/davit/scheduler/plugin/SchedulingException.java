package io.davit.scheduler.plugin;

/** A scheduling error: an extender or another dependency did not respond, or its data is invalid. */
public final class SchedulingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public SchedulingException(String message) {
        super(message);
    }
}
