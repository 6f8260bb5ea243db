package io.davit.scheduler.plugin;

/** Nobody can say where a pod fits: something that has to be asked did not answer, or cannot be understood. */
public final class Failure extends RuntimeException {

    private static final long serialVersionUID = 1;

    public Failure(String message) {
        super(message);
    }
}
