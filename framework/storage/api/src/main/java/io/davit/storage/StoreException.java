package io.davit.storage;

import org.jspecify.annotations.Nullable;

/** The store cannot do what was asked. The message says what is wrong and what would work, in one line. */
public class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public StoreException(String message) {
        super(message);
    }

    public StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
