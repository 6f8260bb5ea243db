package io.davit.storage;

/** Thrown if the requested revision is newer than the store's current revision. */
public final class FutureRevisionException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final long requested;
    private final long current;

    public FutureRevisionException(long requested, long current) {
        super("revision " + requested + " is a future revision; the current revision is " + current);
        this.requested = requested;
        this.current = current;
    }

    public long asked() {
        return requested;
    }

    public long current() {
        return current;
    }
}
