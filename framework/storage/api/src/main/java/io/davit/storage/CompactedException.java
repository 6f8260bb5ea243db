package io.davit.storage;

/** Thrown if the requested revision has been compacted. */
public final class CompactedException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final long asked;
    private final long compacted;

    public CompactedException(long asked, long compacted) {
        super("revision " + asked + " has been compacted; the compacted revision is " + compacted);
        this.asked = asked;
        this.compacted = compacted;
    }

    public long asked() {
        return asked;
    }

    /** Returns the revision up to which history has been compacted. */
    public long compacted() {
        return compacted;
    }
}
