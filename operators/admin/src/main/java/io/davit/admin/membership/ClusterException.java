package io.davit.admin.membership;

/** Thrown when a server cannot join or run in its cluster. The one-line message includes a remedy. */
public final class ClusterException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ClusterException(String message) {
        super(message);
    }

    ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
