package io.davit.storage;

import io.davit.model.GroupResource;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A multi-version key-value store with etcd's semantics: every write creates a revision, and earlier revisions stay
 * readable until they are compacted.
 *
 * <p>The contract tests verify these guarantees for every engine:
 * <ul>
 * <li>Each write increases the revision by at least 1. Revisions never decrease, even across restarts, and are never
 * 0.</li>
 * <li>If the engine is durable, a write is durable when its method returns. It becomes visible to reads and watches
 * only after it is durable, in strict revision order.</li>
 * <li>When a write returns, it has been delivered to every watch in the same process. An engine backed by another
 * process delivers as soon as it can, and {@link #revision()} shows its progress.</li>
 * </ul>
 *
 * <p>Keys are ordered by their UTF-8 bytes. All methods are thread-safe and blocking. They throw a {@link
 * StoreException} if the engine cannot serve the call, such as after a failed sync, on a full disk, or once it is
 * closed.
 */
public interface Store extends AutoCloseable {

    /**
     * Returns the latest revision that is visible and has been delivered to every watch in this process. It is at least
     * 1, even for an empty store.
     */
    long revision();

    /** Whether other processes may write to the same store. */
    default boolean isShared() {
        return false;
    }

    /** Whether the engine holds its values in this process's heap. */
    default boolean isInHeap() {
        return false;
    }

    /**
     * Waits until all writes that any process had acknowledged before this call have been delivered to every watch in
     * this process, so that {@link #revision()} includes them. Returns immediately if this process is the only writer.
     */
    default void catchUp() {}

    /**
     * Returns whether this process currently misses the writes of others, such as while etcd has no leader. Its watches
     * stay open, and receive the missed changes when it reconnects. Does not block.
     */
    default boolean isDisconnected() {
        return false;
    }

    /** Returns false while this process is known to be unable to write, although it may still read. Does not block. */
    default boolean isWritable() {
        return true;
    }

    /** Returns whether the engine currently rejects writes for lack of space on this machine's disk. */
    default boolean isDiskFull() {
        return false;
    }

    /** Whether the revision also jumps without a restore, such as after a failover. See {@code Lineage}. */
    default boolean skipsRevisions() {
        return false;
    }

    /**
     * Returns the revision up to which history has been compacted, or 0 if there was no compaction. A list at this
     * revision is rejected, but a watch can start from it.
     */
    long compactedRevision();

    /** Returns the current entry of a key. */
    Optional<Entry> get(String key);

    /**
     * Returns the entry of a key at a revision.
     *
     * @throws CompactedException if the revision has been compacted
     * @throws FutureRevisionException if the revision does not exist yet
     */
    Optional<Entry> get(String key, long revision);

    /**
     * Lists the keys that start with {@code prefix}, in key order.
     *
     * @param after only keys greater than this one are returned; null for all keys
     * @param limit the maximum number of entries; 0 for no limit. With a limit, a page of large values may end sooner, after
     *     at least one entry, so only {@link Page#more()} tells whether keys follow.
     * @param revision the revision to read at; 0 for the latest
     * @throws CompactedException if the revision has been compacted
     * @throws FutureRevisionException if the revision does not exist yet
     */
    Page list(String prefix, @Nullable String after, int limit, long revision);

    /**
     * Maps all entries whose keys start with {@code prefix}, at the latest revision. An engine may stream the entries,
     * so that they are never all in memory at once.
     *
     * @param mapper maps an entry to a result item; it may be called twice for the same entry
     */
    default <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        return Scan.of(this, prefix, mapper);
    }

    /**
     * Writes the key if its last modification revision is {@code expectedModRevision}.
     *
     * @param expectedModRevision the {@link Entry#modRevision()} that the caller has read; 0 if the key must not exist
     * @param value the new value; null deletes the key. Deleting a missing key writes nothing and returns a stale
     *     outcome.
     */
    Outcome compareAndSet(String key, long expectedModRevision, byte @Nullable [] value);

    /**
     * Delivers every change after {@code revision} to keys that start with {@code prefix}, in order and without gaps,
     * until the subscription is closed. If the store is closed first, the watch {@linkplain WatchListener#failed
     * fails}. Historical events are delivered before or shortly after this method returns, on any thread, but never
     * concurrently.
     *
     * @param revision the last revision that the caller knows: at least {@link #compactedRevision()}, and possibly a
     *     future revision
     * @throws CompactedException if changes after {@code revision} have been compacted
     */
    Subscription watch(String prefix, long revision, WatchListener listener);

    /**
     * Discards the history up to and including {@code revision}. Compacting again at or below that revision has no
     * effect; a future revision is rejected.
     */
    void compact(long revision);

    /**
     * Stores a few bytes of maintenance metadata outside the key space, without creating a revision. They become
     * durable with the next write. Engines that are not durable discard them.
     */
    default void remember(byte[] value) {}

    /**
     * Returns the bytes last passed to {@link #remember}; empty if there are none or the engine does not store them.
     */
    default byte[] remembered() {
        return new byte[0];
    }

    /**
     * Returns a view of this store for the objects of one resource, so that a decorator can store them differently,
     * such as encrypted.
     */
    default Store keeping(GroupResource resource) {
        return this;
    }

    /**
     * Returns whether the key's value would be stored differently if it were written now, such as with a newer
     * encryption key. If so, even a no-op update should be written.
     */
    default boolean isOutdated(String key) {
        return false;
    }

    /**
     * Writes a consistent checkpoint into a directory that must not exist yet. The same engine can open the checkpoint
     * as a store.
     */
    void checkpoint(Path directory);

    /** Writes a consistent checkpoint as a single {@linkplain Archive#read stream}. */
    default void checkpoint(OutputStream out) throws IOException {
        Path temporary = Files.createTempDirectory("davit-checkpoint-");
        try {
            Archive.write(this, temporary.resolve("copy"), out);
        } finally {
            Archive.delete(temporary);
        }
    }

    @Override
    void close();
}
