package io.davit.apiserver.files;

/** A server cannot start with a file or directory that it was given. The message says why and what would work, in one line. */
public final class UnusableFileException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableFileException(String message) {
        super(message);
    }

    UnusableFileException(String message, Throwable cause) {
        super(message, cause);
    }
}
