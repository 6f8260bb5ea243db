package io.davit.app.snapshot;

import io.davit.app.cli.CommandException;

/** Thrown when the requested data is missing from a snapshot or cannot be read. */
public final class SnapshotException extends CommandException {

    private static final long serialVersionUID = 1L;

    SnapshotException(String message) {
        super(message);
    }

    SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}
