package io.davit.repository.error;

import org.jspecify.annotations.Nullable;

/** Why a repository cannot do what it was asked for. The message names the cause, and what helps. */
public final class RepositoryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** In one word, as the reason of a condition. */
    public enum Reason {
        /** The key is not the one that the repository is encrypted with. */
        WrongKey,
        /** What was read is not what was written. */
        Damaged,
        /** Something that is needed is not there. */
        Missing,
        /** There is a run of this name already. */
        Exists,
        /** Several clusters have runs, and none was specified. */
        Ambiguous,
        /** There is no room left. */
        NoSpace,
        /** The credentials do not allow it. */
        Denied,
        /** The place does not answer, or asks for fewer requests; it may do so later. */
        Unavailable,
        /** The run was given up by others since it did not go on; what it wrote does not count. */
        Abandoned
    }

    private final Reason reason;

    public RepositoryException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public RepositoryException(Reason reason, String message) {
        this(reason, message, null);
    }

    public Reason reason() {
        return reason;
    }
}
