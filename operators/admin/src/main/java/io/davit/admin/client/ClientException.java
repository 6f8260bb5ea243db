package io.davit.admin.client;

import java.net.HttpURLConnection;

/** Thrown when a command's request to the API server fails. The message gives the cause and a remedy. */
public final class ClientException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The HTTP status code; 0 if it is unknown. */
    private final int code;

    public ClientException(String message) {
        this(0, message);
    }

    ClientException(int code, String message) {
        super(message);
        this.code = code;
    }

    public ClientException(String message, Throwable cause) {
        super(message, cause);
        this.code = 0;
    }

    public boolean isForbidden() {
        return code == HttpURLConnection.HTTP_FORBIDDEN;
    }
}
