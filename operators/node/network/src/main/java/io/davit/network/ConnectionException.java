package io.davit.network;

/** An end of a connection that does not exist or cannot be read. The message says what would work. */
public final class ConnectionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ConnectionException(String message) {
        super(message);
    }
}
