package io.davit.operator.runtime.apply;

/** An object was changed or created after it had been looked at: nothing was written, and the reconcile has to begin again. */
public final class ChangedMeanwhile extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ChangedMeanwhile(String object) {
        super(object + " was modified concurrently");
    }
}
