package io.davit.storage;

/** Thrown if the requested revision is newer than the store's current revision. */
public final class FutureRevisionException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final long requestedRevision;
    private final long currentRevision;

    public FutureRevisionException(long requestedRevision, long currentRevision) {
        super("revision " + requestedRevision + " is a future revision; the current revision is " + currentRevision);
        this.requestedRevision = requestedRevision;
        this.currentRevision = currentRevision;
    }

    public long asked() {
        return requestedRevision;
    }

    public long current() {
        return currentRevision;
    }
}
