package io.davit.operator.runtime.kubeconfig;

import org.jspecify.annotations.Nullable;

/** Thrown when a kubeconfig cannot be used. The message is written for users and contains no credentials. */
public final class KubeconfigException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    KubeconfigException(String problem) {
        this(problem, "", null);
    }

    /** @param remedy what the user can do about it, or empty */
    KubeconfigException(String problem, String remedy, @Nullable Throwable cause) {
        super(remedy.isEmpty() ? problem : problem + ": " + remedy, cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    public String problem() {
        return problem;
    }

    /** Returns what the user can do about the problem, or an empty string. */
    public String remedy() {
        return remedy;
    }
}
