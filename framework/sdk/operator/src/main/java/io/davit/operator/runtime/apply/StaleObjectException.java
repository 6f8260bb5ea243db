package io.davit.operator.runtime.apply;

/**
 * Thrown if an object was modified or created after it was read. Nothing was written, and the reconciliation must start
 * over.
 */
public final class StaleObjectException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public StaleObjectException(String object) {
        super(object + " was modified concurrently");
    }
}
