package io.davit.storage;

/** Thrown if the requested revision has been compacted. */
public final class CompactedException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final long requested;
    private final long compacted;

    public CompactedException(long requested, long compacted) {
        super("revision " + requested + " has been compacted; the compacted revision is " + compacted);
        this.requested = requested;
        this.compacted = compacted;
    }

    public long asked() {
        return requested;
    }

    /** Returns the revision up to which history has been compacted. */
    public long compacted() {
        return compacted;
    }
}
