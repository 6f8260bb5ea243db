package io.davit.storage.embedded;

import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.StoreException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A queued write whose caller waits for the outcome. The caller's thread encodes as much as possible, because the
 * sequencer is shared by all writes.
 */
final class PendingWrite {

    final String key;
    final long expectedRevision;
    final byte @Nullable [] value;

    /** The key's entry at revision {@link #expectedRevision}; null if the key has no such version. */
    final @Nullable Entry previous;

    final byte[] versionKey;
    final byte[] versionValue;
    final byte[] logValue;
    final long keyHash;

    private final Thread writerThread = Thread.currentThread();
    private volatile @Nullable Outcome outcome;
    private volatile @Nullable StoreException failure;

    private PendingWrite(
            String key, byte[] versionKey, @Nullable Entry previous, long expectedRevision, byte @Nullable [] value) {
        this.key = key;
        this.expectedRevision = expectedRevision;
        this.value = value;
        this.previous = previous;
        this.versionKey = versionKey;
        this.versionValue = RowFormat.encodeVersionValue(value);
        this.logValue = RowFormat.encodeLogValue(value != null, key);
        this.keyHash = RevisionIndex.hash(versionKey);
    }

    static PendingWrite prepare(RevisionReader reader, String key, long expected, byte @Nullable [] value) {
        byte[] versionKey = RowFormat.versionKey(key, expected);
        Entry previous = expected == 0 ? null : reader.readVersion(versionKey).orElse(null);
        return new PendingWrite(key, versionKey, previous, expected, value);
    }

    int sizeBytes() {
        return versionValue.length;
    }

    void complete(Outcome outcome) {
        this.outcome = outcome;
        LockSupport.unpark(writerThread);
    }

    void complete(StoreException failure) {
        this.failure = failure;
        LockSupport.unpark(writerThread);
    }

    /** Waits uninterruptibly, because a submitted write may be committed and the caller must learn its outcome. */
    Outcome await() {
        boolean interrupted = false;
        while (outcome == null && failure == null) {
            LockSupport.park(this);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            writerThread.interrupt();
        }
        Outcome result = outcome;
        if (result != null) {
            return result;
        }
        StoreException cause = failure;
        throw cause == null ? new IllegalStateException("a write ended without an outcome") : copyOf(cause);
    }

    /* Each writer gets an exception with its own stack. */
    private static StoreException copyOf(StoreException cause) {
        return new StoreException(String.valueOf(cause.getMessage()), cause);
    }
}
