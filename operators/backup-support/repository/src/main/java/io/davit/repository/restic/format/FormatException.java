package io.davit.repository.restic.format;

/** Thrown when data is corrupt, or exceeds a limit that protects the reader's memory. */
public final class FormatException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public FormatException(String message) {
        super(message);
    }

    FormatException(String message, Throwable cause) {
        super(message, cause);
    }
}
