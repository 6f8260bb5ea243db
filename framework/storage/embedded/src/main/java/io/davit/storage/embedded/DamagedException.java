package io.davit.storage.embedded;

import io.davit.storage.StoreException;

/** Thrown if acknowledged writes can no longer be read. The corrupt files are left unchanged for inspection. */
public final class DamagedException extends StoreException {

    private static final long serialVersionUID = 1L;

    private static final String RECOVERY_HINT =
            "; restore a snapshot, or recover the data up to its last readable revision";

    private final String problem;

    DamagedException(String problem) {
        super(problem + RECOVERY_HINT);
        this.problem = problem;
    }

    DamagedException(String problem, Throwable cause) {
        super(problem + RECOVERY_HINT, cause);
        this.problem = problem;
    }

    /** Returns the description of the corruption, without the remedy. */
    public String problem() {
        return problem;
    }
}
