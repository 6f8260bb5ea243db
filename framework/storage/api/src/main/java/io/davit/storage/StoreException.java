package io.davit.storage;

import org.jspecify.annotations.Nullable;

/** Thrown if a store operation fails. The message states the problem and the remedy in one line. */
public class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public StoreException(String message) {
        super(message);
    }

    public StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
