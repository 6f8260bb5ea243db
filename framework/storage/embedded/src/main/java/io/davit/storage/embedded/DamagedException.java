package io.davit.storage.embedded;

import io.davit.storage.StoreException;

/** What was acknowledged cannot be read any more. Nothing was changed, so that the damaged files can still be looked at. */
public final class DamagedException extends StoreException {

    private static final long serialVersionUID = 1L;

    private static final String ADVICE = "; put a copy in its place, or open it up to its last readable revision";

    private final String problem;

    DamagedException(String problem) {
        super(problem + ADVICE);
        this.problem = problem;
    }

    DamagedException(String problem, Throwable cause) {
        super(problem + ADVICE, cause);
        this.problem = problem;
    }

    /** What is damaged, and how, without advice. */
    public String problem() {
        return problem;
    }
}
