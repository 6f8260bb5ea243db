package io.davit.storage;

/**
 * Receives changes in revision order, never concurrently. A listener must not block, because that delays all writes.
 */
public interface WatchListener {

    void changed(Change change);

    /**
     * Reports that all changes up to and including this revision have been delivered. Every engine calls it once after
     * replaying history, with a revision no older than the store's at the start of the watch, and may call it at any
     * time afterwards.
     */
    default void progress(long revision) {}

    /**
     * Reports that the store has skipped the revisions between these two, because its database may have lost them. This watch
     * has missed nothing, but a client that has seen one of them on another server must list again.
     */
    default void skipped(long after, long next) {}

    /** Reports that the watch ended for a reason other than {@link Subscription#close()}. No further calls follow. */
    default void failed(StoreException cause) {}
}
