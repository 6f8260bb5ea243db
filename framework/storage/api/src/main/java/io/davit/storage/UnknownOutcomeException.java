package io.davit.storage;

/** A write may or may not have been applied. The caller must read the key before it continues. */
public final class UnknownOutcomeException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final boolean timedOut;

    /** The store did not respond in time. */
    public UnknownOutcomeException(String message, Throwable cause) {
        this(message, cause, true);
    }

    private UnknownOutcomeException(String message, Throwable cause, boolean timedOut) {
        super(message, cause);
        this.timedOut = timedOut;
    }

    /** The store responded with an error that it also reports for applied writes. */
    public static UnknownOutcomeException ambiguousError(String message, Throwable cause) {
        return new UnknownOutcomeException(message, cause, false);
    }

    public boolean isTimeout() {
        return timedOut;
    }
}
