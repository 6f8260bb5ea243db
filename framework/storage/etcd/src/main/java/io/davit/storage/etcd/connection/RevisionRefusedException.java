package io.davit.storage.etcd.connection;

import io.davit.storage.StoreException;

/** Thrown if etcd rejects a revision because it has been compacted or does not exist yet. */
public final class RevisionRefusedException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final boolean compacted;

    RevisionRefusedException(boolean compacted, Throwable cause) {
        super(compacted ? "the revision has been compacted" : "the revision is a future revision", cause);
        this.compacted = compacted;
    }

    public boolean isCompacted() {
        return compacted;
    }
}
