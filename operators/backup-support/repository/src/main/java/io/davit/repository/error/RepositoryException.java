package io.davit.repository.error;

import org.jspecify.annotations.Nullable;

/** Thrown when a repository operation fails. The message states the cause and the remedy. */
public final class RepositoryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** The category of the failure, used as a condition reason. */
    public enum Reason {
        /** The key cannot decrypt the repository. */
        WrongKey,
        /** Stored data is corrupt. */
        Damaged,
        /** A required file is missing. */
        Missing,
        /** A run with this name already exists. */
        Exists,
        /** Several clusters have runs, and none was specified. */
        Ambiguous,
        /** The storage is full. */
        NoSpace,
        /** The credentials do not permit the operation. */
        Denied,
        /** The storage is not responding or is throttling requests; a retry may succeed. */
        Unavailable,
        /** Another process abandoned the run because it made no progress; its data is discarded. */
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

    /** Returns whether a file is corrupt or missing, as opposed to inaccessible. */
    public boolean isDataLoss() {
        return reason == Reason.Damaged || reason == Reason.Missing;
    }
}
