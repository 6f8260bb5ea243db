package io.davit.storage.etcd.connection;

import io.davit.storage.StoreException;

/** etcd cannot show a revision: it is no longer kept, or yet to come. */
public final class RevisionRefusedException extends StoreException {

    private static final long serialVersionUID = 1L;

    private final boolean compacted;

    RevisionRefusedException(boolean compacted, Throwable cause) {
        super(compacted ? "the revision has been compacted" : "the revision is yet to come", cause);
        this.compacted = compacted;
    }

    public boolean isCompacted() {
        return compacted;
    }
}
