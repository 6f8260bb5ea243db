package io.davit.storage;

import org.jspecify.annotations.Nullable;

/** Thrown if the store is temporarily unavailable. Nothing was written. */
public final class UnavailableException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final boolean overloaded;

    private UnavailableException(String message, boolean overloaded, @Nullable Throwable cause) {
        super(message, cause);
        this.overloaded = overloaded;
    }

    /** Creates the exception for a store that is unreachable or has no leader. */
    public static UnavailableException unreachable(String message, Throwable cause) {
        return new UnavailableException(message, false, cause);
    }

    /** Creates the exception for a store that responds, but whose watch lags too far behind. */
    public static UnavailableException late(String message) {
        return new UnavailableException(message, false, null);
    }

    /** Creates the exception for an overloaded store. */
    public static UnavailableException overloaded(String message, Throwable cause) {
        return new UnavailableException(message, true, cause);
    }

    public boolean isOverloaded() {
        return overloaded;
    }
}
