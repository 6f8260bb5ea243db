package io.davit.app.snapshot;

import io.davit.app.cli.Problem;

/** What was asked for is not in a snapshot, or cannot be read there. The message says so in one sentence. */
public final class SnapshotException extends Problem {

    private static final long serialVersionUID = 1L;

    SnapshotException(String message) {
        super(message);
    }

    SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}
