package io.davit.admin.client;

/** Thrown when a command's request to the API server fails. The message gives the cause and a remedy. */
public final class ClientException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ClientException(String message) {
        super(message);
    }

    public ClientException(String message, Throwable cause) {
        super(message, cause);
    }
}
