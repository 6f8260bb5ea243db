package io.davit.storage;

import org.jspecify.annotations.Nullable;

/** The store cannot serve just now: it may a little later. Nothing was written. */
public final class UnavailableException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final boolean overloaded;

    private UnavailableException(String message, boolean overloaded, @Nullable Throwable cause) {
        super(message, cause);
        this.overloaded = overloaded;
    }

    /** It cannot be reached, or has nobody who decides. */
    public static UnavailableException unreachable(String message, Throwable cause) {
        return new UnavailableException(message, false, cause);
    }

    /** It answers, but does not tell soon enough what has changed. */
    public static UnavailableException late(String message) {
        return new UnavailableException(message, false, null);
    }

    /** It has too much to do. */
    public static UnavailableException overloaded(String message, Throwable cause) {
        return new UnavailableException(message, true, cause);
    }

    public boolean isOverloaded() {
        return overloaded;
    }
}
