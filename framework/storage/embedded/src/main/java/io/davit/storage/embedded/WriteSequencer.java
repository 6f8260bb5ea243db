package io.davit.storage.embedded;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.StoreException;
import io.davit.storage.watch.Watches;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Serializes writes and commits them in groups. One thread at a time, usually a dedicated one, takes all pending
 * writes, checks each against the latest state, commits them with one sync, publishes them to readers and watches, and
 * acknowledges them. New writes queue up during the sync.
 *
 * <p>If a commit fails, its state on disk is unknown: none of it is published or acknowledged, and all further writes
 * are rejected. A full disk is the exception: RocksDB then rejects writes itself, and resumes without that commit once
 * space is available.
 */
final class WriteSequencer implements AutoCloseable {

    private static final Logger LOG = System.getLogger(WriteSequencer.class.getName());
    private static final int MAX_BATCH_WRITES = 1024;
    private static final long MAX_BATCH_BYTES = 8L << 20;

    private final Queue<PendingWrite> pendingWrites = new ConcurrentLinkedQueue<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Thread commitThread = new Thread(this::run, "davit-store");
    private final RevisionReader reader;
    private final ReadableRevisions revisions;
    private final Watches watches;
    private final CommitListener commitListener;
    private final Committer committer;
    private final SpaceCheck spaceCheck;
    private final Function<RocksDBException, StoreException> errorTranslator;
    private final RevisionIndex revisionIndex = new RevisionIndex();
    private final Map<String, Change> batchChangesByKey = new HashMap<>();
    private final WriteBatch writeBatch = new WriteBatch();

    private boolean rejectingWrites;
    private volatile boolean idle;
    private volatile @Nullable StoreException rejectionCause;

    /** Makes a batch of rows durable, or throws. */
    @FunctionalInterface
    interface Committer {
        void commit(WriteBatch rows) throws RocksDBException;
    }

    /** Is notified after writes have become durable. */
    @FunctionalInterface
    interface CommitListener {
        void onCommit(long revision) throws RocksDBException;
    }

    /** Returns the reason why there is not enough disk space for further writes, or null if there is enough. */
    @FunctionalInterface
    interface SpaceCheck {
        @Nullable
        StoreException checkFreeSpace();
    }

    WriteSequencer(
            RevisionReader reader,
            ReadableRevisions revisions,
            Watches watches,
            CommitListener commitListener,
            Committer committer,
            SpaceCheck spaceCheck,
            Function<RocksDBException, StoreException> errorTranslator) {
        this.reader = reader;
        this.revisions = revisions;
        this.watches = watches;
        this.commitListener = commitListener;
        this.committer = committer;
        this.spaceCheck = spaceCheck;
        this.errorTranslator = errorTranslator;
        reader.populateIndex(revisionIndex);
        commitThread.setDaemon(true);
    }

    void start() {
        commitThread.start();
    }

    Outcome submit(PendingWrite write) {
        StoreException before = rejectionCause;
        if (before != null) {
            throw new StoreException(String.valueOf(before.getMessage()), before);
        }
        boolean canLead = !Thread.currentThread().isVirtual() && pendingWrites.isEmpty();
        pendingWrites.add(write);
        if (canLead && lock.tryLock()) {
            writeBatchAndUnlock();
        }
        if (idle && !pendingWrites.isEmpty()) {
            LockSupport.unpark(commitThread);
        }
        // The thread may have exited between the check and the enqueue, and then nothing would complete the write.
        if (rejectionCause != null) {
            rejectPendingWrites();
        }
        return write.await();
    }

    /* A lone writer commits the batch itself, which saves two context switches. A virtual thread does not, because
    it would block its carrier thread during disk I/O. */
    private void writeBatchAndUnlock() {
        try {
            if (rejectionCause == null) {
                writeNextBatch();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Rejects all writes that have not started, and waits for those in progress. */
    @Override
    public void close() {
        startRejectingWrites(RocksDatabase.closedException());
        LockSupport.unpark(commitThread);
        boolean interrupted = false;
        while (commitThread.isAlive()) {
            try {
                commitThread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        rejectPendingWrites();
        lock.lock();
        try {
            writeBatch.close();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        while (rejectionCause == null) {
            boolean wrote;
            lock.lock();
            try {
                wrote = writeNextBatch();
            } finally {
                lock.unlock();
            }
            if (!wrote) {
                parkIfIdle();
            }
        }
        rejectPendingWrites();
    }

    private boolean writeNextBatch() {
        List<PendingWrite> writes = takeBatch();
        if (!writes.isEmpty()) {
            write(writes);
        }
        return !writes.isEmpty();
    }

    private List<PendingWrite> takeBatch() {
        List<PendingWrite> writes = new ArrayList<>();
        long bytes = 0;
        while (writes.size() < MAX_BATCH_WRITES && bytes < MAX_BATCH_BYTES) {
            PendingWrite next = pendingWrites.poll();
            if (next == null) {
                break;
            }
            writes.add(next);
            bytes += next.sizeBytes();
        }
        return writes;
    }

    private void parkIfIdle() {
        idle = true;
        if (pendingWrites.isEmpty() && rejectionCause == null) {
            LockSupport.park(this);
        }
        idle = false;
    }

    private void write(List<PendingWrite> all) {
        List<PendingWrite> writes = rejectPutsIfDiskIsLow(all);
        if (writes.isEmpty()) {
            return;
        }
        try {
            commit(writes);
        } catch (RocksDBException e) {
            fail(writes, errorTranslator.apply(e));
        } catch (StoreException e) {
            fail(writes, e);
        } catch (RuntimeException | Error e) {
            fail(writes, new StoreException("the store failed and rejects writes until it is reopened: " + e, e));
            throw e;
        }
    }

    /** Returns the writes that may proceed: if disk space is low, only deletions, which free space. */
    private List<PendingWrite> rejectPutsIfDiskIsLow(List<PendingWrite> writes) {
        StoreException shortage = spaceCheck.checkFreeSpace();
        if (shortage == null) {
            return writes;
        }
        logWritesRejected(shortage);
        writes.stream().filter(write -> write.value != null).forEach(write -> write.complete(shortage));
        return writes.stream().filter(write -> write.value == null).toList();
    }

    private void commit(List<PendingWrite> writes) throws RocksDBException {
        writeBatch.clear();
        batchChangesByKey.clear();
        List<Change> changes = new ArrayList<>(writes.size());
        List<@Nullable Outcome> outcomes = new ArrayList<>(writes.size());
        for (PendingWrite write : writes) {
            outcomes.add(evaluateWriteOrFail(write, changes));
        }
        if (!changes.isEmpty()) {
            try {
                committer.commit(writeBatch);
            } catch (RocksDBException e) {
                if (!RocksDatabase.isDiskFull(e)) {
                    throw e;
                }
                rollBack(changes);
                StoreException full = errorTranslator.apply(e);
                logWritesRejected(full);
                writes.forEach(write -> write.complete(full));
                return;
            }
            commitListener.onCommit(changes.getLast().revision());
            logWritesResumed(changes.getLast());
            watches.publish(changes, revision -> revisions.visibleRevision = revision);
        }
        for (int i = 0; i < writes.size(); i++) {
            Outcome outcome = outcomes.get(i);
            if (outcome != null) {
                writes.get(i).complete(outcome);
            }
        }
    }

    private void logWritesRejected(StoreException reason) {
        if (!rejectingWrites) {
            rejectingWrites = true;
            LOG.log(Level.WARNING, "rejecting writes: " + reason.getMessage());
        }
    }

    private void logWritesResumed(Change written) {
        if (rejectingWrites && written.entry() != null) {
            rejectingWrites = false;
            LOG.log(Level.WARNING, "accepting writes again: disk space is available");
        }
    }

    /* What was decided did not happen. */
    private void rollBack(List<Change> changes) {
        for (Change change : changes.reversed()) {
            long hash = RevisionIndex.hash(RowFormat.versionKey(change.key(), change.revision()));
            Entry previous = change.previous();
            if (previous == null) {
                revisionIndex.remove(hash);
            } else {
                revisionIndex.put(hash, previous.modRevision());
            }
        }
    }

    /* A key that cannot be read must not fail the other writes. */
    private @Nullable Outcome evaluateWriteOrFail(PendingWrite write, List<Change> changes) throws RocksDBException {
        try {
            return evaluateWrite(write, changes);
        } catch (StoreException e) {
            write.complete(e);
            return null;
        }
    }

    private Outcome evaluateWrite(PendingWrite write, List<Change> changes) throws RocksDBException {
        long head = revisionIndex.findRevision(write.keyHash);
        boolean creates = head == 0 && write.expectedRevision == 0 && write.value != null;
        boolean follows = head == write.expectedRevision && write.previous != null;
        Entry current = creates
                ? null
                : follows && !batchChangesByKey.containsKey(write.key) ? write.previous : readCurrentEntry(write, head);
        if (isStale(current, write)) {
            return new Outcome.Stale(current);
        }
        Change change = toChange(write, revisions.visibleRevision + changes.size() + 1, current);
        addToBatch(change, write);
        changes.add(change);
        return new Outcome.Committed(change.revision());
    }

    /** Returns the key's latest entry, from this batch or from the database. */
    private @Nullable Entry readCurrentEntry(PendingWrite write, long head) {
        Change pending = batchChangesByKey.get(write.key);
        if (pending != null) {
            return pending.entry();
        }
        Entry current = reader.read(write.key, Long.MAX_VALUE).orElse(null);
        if (head > 0 && (current == null || current.modRevision() != head)) {
            revisionIndex.put(write.keyHash, RevisionIndex.UNKNOWN_REVISION);
        }
        return current;
    }

    private static boolean isStale(@Nullable Entry current, PendingWrite write) {
        return current == null
                ? write.expectedRevision != 0 || write.value == null
                : write.expectedRevision != current.modRevision();
    }

    private static Change toChange(PendingWrite write, long revision, @Nullable Entry current) {
        long created = current == null ? revision : current.createRevision();
        Entry entry = write.value == null ? null : new Entry(write.key, write.value, created, revision);
        return new Change(write.key, revision, entry, current);
    }

    private void addToBatch(Change change, PendingWrite write) throws RocksDBException {
        Entry entry = change.entry();
        Entry previous = change.previous();
        long created = entry == null ? 0 : entry.createRevision();
        RowFormat.setRevision(write.versionKey, change.revision());
        RowFormat.setCreateRevision(write.versionValue, created);
        RowFormat.setLogRevisions(write.logValue, previous == null ? 0 : previous.modRevision(), created);
        writeBatch.put(write.versionKey, write.versionValue);
        writeBatch.put(RowFormat.logKey(change.revision()), write.logValue);
        batchChangesByKey.put(write.key, change);
        if (entry == null) {
            revisionIndex.remove(write.keyHash);
        } else {
            revisionIndex.put(write.keyHash, change.revision());
        }
    }

    private void fail(List<PendingWrite> writes, StoreException cause) {
        startRejectingWrites(cause);
        writes.forEach(write -> write.complete(cause));
    }

    private synchronized void startRejectingWrites(StoreException cause) {
        if (rejectionCause == null) {
            rejectionCause = cause;
        }
    }

    private void rejectPendingWrites() {
        StoreException cause = rejectionCause;
        for (PendingWrite write = pendingWrites.poll(); write != null && cause != null; write = pendingWrites.poll()) {
            write.complete(cause);
        }
    }
}
