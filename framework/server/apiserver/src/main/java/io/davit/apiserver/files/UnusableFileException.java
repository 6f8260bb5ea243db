package io.davit.apiserver.files;

/**
 * Thrown when the server cannot start with a configured file or directory. The one-line message gives the cause and the
 * remedy.
 */
public final class UnusableFileException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableFileException(String message) {
        super(message);
    }

    UnusableFileException(String message, Throwable cause) {
        super(message, cause);
    }
}
