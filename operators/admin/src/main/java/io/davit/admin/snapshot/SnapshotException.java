package io.davit.admin.snapshot;

/** Thrown when the requested data is missing from a snapshot or cannot be read. */
public final class SnapshotException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    SnapshotException(String message) {
        super(message);
    }

    SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}
