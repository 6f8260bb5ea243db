package io.davit.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.storage.InvalidKeyException;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Commits the writes that arrive during one transaction together in the next one. */
final class BatchWriter {

    /** A longer key would not fit into the index, and would fail the other writes of its batch. */
    private static final int MAX_KEY_BYTES = 2600;

    private static final int MAX_BATCH_WRITES = 500;
    private static final int MAX_BATCH_BYTES = 4 << 20;

    private static final Duration MAX_QUEUE_TIME = Duration.ofSeconds(30);

    /** A commit that takes longer counts as failed until it returns. */
    private static final Duration SLOW_COMMIT = Duration.ofSeconds(5);

    private static final String WRITE = "CALL \"davit\".store_write(" + Position.ARGUMENTS + ", ?, ?, ?, '{}')";

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Write(
            byte[] key, long expected, byte @Nullable [] value, long queuedAtNanos, CompletableFuture<Long> revision) {}

    private final Database database;
    private final ChangeFeed feed;
    private final Confirmations confirmations;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private final Queue<Write> queue = new ArrayDeque<>();
    private final Thread thread =
            Thread.ofPlatform().name("davit-store-writer").daemon().unstarted(this::run);
    private @Nullable StoreException closeCause;

    /** Null unless a batch has been sent, and may therefore be applied. */
    private volatile @Nullable Long sentAtNanos;

    private volatile boolean failing;

    BatchWriter(Database database, ChangeFeed feed, Confirmations confirmations) {
        this.confirmations = confirmations;
        this.database = database;
        this.feed = feed;
    }

    void start() {
        thread.start();
    }

    /** Returns false from a failed batch until the next successful write, such as the renewal of the server's Lease. */
    boolean isWritable() {
        Long sentAt = sentAtNanos;
        return !failing && (sentAt == null || System.nanoTime() - sentAt < SLOW_COMMIT.toNanos());
    }

    /** Returns the revision of the write, or 0 if the key's revision was not the expected one. */
    long write(String key, long expected, byte @Nullable [] value) {
        Write write = new Write(key.getBytes(UTF_8), expected, value, System.nanoTime(), new CompletableFuture<>());
        if (write.key().length > MAX_KEY_BYTES) {
            throw new InvalidKeyException("the key is longer than " + MAX_KEY_BYTES + " bytes: use a shorter name");
        }
        lock.lock();
        try {
            if (closeCause != null) {
                throw closeCause;
            }
            queue.add(write);
            hasWork.signal();
        } finally {
            lock.unlock();
        }
        try {
            return write.revision().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException cause ? cause : e;
        }
    }

    /** Rejects the queued writes, and waits for the batch that is being committed. */
    void close(StoreException cause) throws InterruptedException {
        lock.lock();
        try {
            closeCause = cause;
            queue.forEach(write -> write.revision().completeExceptionally(cause));
            queue.clear();
            hasWork.signal();
        } finally {
            lock.unlock();
        }
        thread.join();
    }

    private void run() {
        for (List<Write> batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
            try {
                commit(withoutExpired(batch));
            } catch (SQLException e) {
                fail(batch, translate(e));
            } catch (RuntimeException | Error e) { // the callers must not wait forever
                fail(batch, e);
            } finally {
                sentAtNanos = null;
            }
        }
    }

    private static List<Write> withoutExpired(List<Write> batch) {
        long now = System.nanoTime();
        batch.stream()
                .filter(write -> now - write.queuedAtNanos() > MAX_QUEUE_TIME.toNanos())
                .forEach(write -> write.revision()
                        .completeExceptionally(UnavailableException.late(
                                "timed out waiting for earlier writes to PostgreSQL: try again")));
        return batch.stream().filter(write -> !write.revision().isDone()).toList();
    }

    private void fail(List<Write> writes, Throwable cause) {
        failing = true;
        writes.forEach(write -> write.revision().completeExceptionally(cause));
    }

    /** Returns an empty list once closed. */
    private List<Write> takeBatch() {
        lock.lock();
        try {
            while (queue.isEmpty() && closeCause == null) {
                hasWork.awaitUninterruptibly();
            }
            List<Write> batch = new ArrayList<>();
            for (long bytes = 0; !queue.isEmpty() && batch.size() < MAX_BATCH_WRITES && bytes < MAX_BATCH_BYTES; ) {
                Write write = queue.remove();
                batch.add(write);
                bytes += write.value() == null ? 0 : write.value().length;
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void commit(List<Write> writes) throws SQLException {
        if (writes.isEmpty()) {
            return;
        }
        Object[] parameters = feed.position()
                .and(
                        writes.stream().map(Write::key).toArray(byte[][]::new),
                        writes.stream().mapToLong(Write::expected).toArray(),
                        writes.stream().map(Write::value).toArray(byte[][]::new));
        Long[] revisions = database.callReserved(session -> {
            sentAtNanos = System.nanoTime();
            return session.commit(WRITE, row -> (Long[]) row.getArray(1).getArray(), parameters);
        });
        for (int i = 0; i < revisions.length; i++) {
            if (revisions[i] > 0) {
                failing = false;
                confirmations.add(revisions[i]);
                feed.expect(revisions[i]);
            }
            writes.get(i).revision().complete(revisions[i]);
        }
    }

    private StoreException translate(SQLException failure) {
        if (sentAtNanos == null || FailureKind.of(failure).precedesCommit()) {
            return database.translate(failure);
        }
        String message = "PostgreSQL did not confirm the write, which may have been applied: " + failure.getMessage();
        return failure instanceof SQLTimeoutException
                ? new UnknownOutcomeException(message, failure)
                : UnknownOutcomeException.ambiguousError(message, failure);
    }
}
