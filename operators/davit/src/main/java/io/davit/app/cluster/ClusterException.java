package io.davit.app.cluster;

import io.davit.app.cli.Problem;

/** What keeps a server out of its cluster, and what would help, in one line. */
public final class ClusterException extends Problem {

    private static final long serialVersionUID = 1L;

    ClusterException(String message) {
        super(message);
    }

    ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
