package io.davit.storage;

/** Thrown if the requested revision is newer than the store's current revision. */
public final class FutureRevisionException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final long asked;
    private final long current;

    public FutureRevisionException(long asked, long current) {
        super("revision " + asked + " is a future revision; the current revision is " + current);
        this.asked = asked;
        this.current = current;
    }

    public long asked() {
        return asked;
    }

    public long current() {
        return current;
    }
}
