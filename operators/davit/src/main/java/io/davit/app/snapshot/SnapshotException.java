package io.davit.app.snapshot;

import io.davit.app.cli.Problem;

/** Thrown when the requested data is missing from a snapshot or cannot be read. */
public final class SnapshotException extends Problem {

    private static final long serialVersionUID = 1L;

    SnapshotException(String message) {
        super(message);
    }

    SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}
