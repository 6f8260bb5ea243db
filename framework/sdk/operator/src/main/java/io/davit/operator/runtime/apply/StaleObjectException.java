package io.davit.operator.runtime.apply;

/**
 * Thrown if an object was modified or created after it was read. Nothing was written, and the reconciliation must start
 * over.
 */
public final class StaleObjectException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean causedByAdoption;

    public StaleObjectException(String object) {
        this(object + " was modified concurrently", false);
    }

    private StaleObjectException(String message, boolean causedByAdoption) {
        super(message);
        this.causedByAdoption = causedByAdoption;
    }

    /** The object was adopted after its method had run without seeing it. */
    static StaleObjectException forAdoption(String object) {
        return new StaleObjectException(object + " was adopted", true);
    }

    /** Returns whether the reconciliation made progress, so that this does not count as a conflict. */
    public boolean isCausedByAdoption() {
        return causedByAdoption;
    }
}
