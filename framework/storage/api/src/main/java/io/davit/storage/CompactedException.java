package io.davit.storage;

/** Thrown if the requested revision has been compacted. */
public final class CompactedException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final long requestedRevision;
    private final long compactedRevision;

    public CompactedException(long requestedRevision, long compactedRevision) {
        super("revision " + requestedRevision + " has been compacted; the compacted revision is " + compactedRevision);
        this.requestedRevision = requestedRevision;
        this.compactedRevision = compactedRevision;
    }

    public long asked() {
        return requestedRevision;
    }

    /** Returns the revision up to which history has been compacted. */
    public long compacted() {
        return compactedRevision;
    }
}
