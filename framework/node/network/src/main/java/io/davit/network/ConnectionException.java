package io.davit.network;

/**
 * Thrown when the source or destination of a connection does not exist or is malformed. The message suggests valid
 * input.
 */
public final class ConnectionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ConnectionException(String message) {
        super(message);
    }
}
