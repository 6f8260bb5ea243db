package io.davit.app.cluster;

import io.davit.app.cli.CommandException;

/** Thrown when a server cannot join or run in its cluster. The one-line message includes a remedy. */
public final class ClusterException extends CommandException {

    private static final long serialVersionUID = 1L;

    ClusterException(String message) {
        super(message);
    }

    ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
