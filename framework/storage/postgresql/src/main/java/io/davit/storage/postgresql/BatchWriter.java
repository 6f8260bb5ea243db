package io.davit.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.storage.StoreException;
import io.davit.storage.UnknownOutcomeException;
import java.net.SocketTimeoutException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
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

    private static final Set<String> CANCELED_WAIT_STATES = Set.of("01000", "57P01");

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Write(byte[] key, long expected, byte @Nullable [] value, CompletableFuture<Long> revision) {}

    private final Database database;
    private final ChangeFeed feed;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private final Queue<Write> queue = new ArrayDeque<>();
    private final Thread thread =
            Thread.ofPlatform().name("davit-store-writer").daemon().unstarted(this::run);
    private @Nullable StoreException closeCause;

    BatchWriter(Database database, ChangeFeed feed) {
        this.database = database;
        this.feed = feed;
    }

    void start() {
        thread.start();
    }

    /** Returns the revision of the write, or 0 if the key's revision was not the expected one. */
    long write(String key, long expected, byte @Nullable [] value) {
        Write write = new Write(key.getBytes(UTF_8), expected, value, new CompletableFuture<>());
        if (write.key().length > MAX_KEY_BYTES) {
            throw new StoreException("the key is longer than " + MAX_KEY_BYTES + " bytes: use a shorter name");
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
            List<Write> writes = batch;
            try {
                Long[] revisions = database.callReserved(session -> commit(session, writes));
                for (int i = 0; i < revisions.length; i++) {
                    feed.expect(revisions[i]);
                    writes.get(i).revision().complete(revisions[i]);
                }
            } catch (SQLException e) {
                fail(writes, database.translate(e));
            } catch (RuntimeException | Error e) { // the callers must not wait forever
                fail(writes, e);
            }
        }
    }

    private static void fail(List<Write> writes, Throwable cause) {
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

    /** @throws SQLException only if nothing was written */
    private Long[] commit(Session session, List<Write> writes) throws SQLException {
        Position known = feed.position();
        try (PreparedStatement call = session.prepare(
                        "CALL \"davit\".store_write(?, ?, ?, ?, ?, '{}')",
                        known.revision(),
                        known.writtenAt(),
                        writes.stream().map(Write::key).toArray(byte[][]::new),
                        writes.stream().mapToLong(Write::expected).toArray(),
                        writes.stream().map(Write::value).toArray(byte[][]::new));
                ResultSet result = call.executeQuery()) {
            // PostgreSQL only warns if the wait for a synchronous standby is canceled.
            for (SQLWarning warning = call.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                if (CANCELED_WAIT_STATES.contains(String.valueOf(warning.getSQLState()))) {
                    throw UnknownOutcomeException.ambiguousError(describe(warning), warning);
                }
            }
            result.next();
            return (Long[]) result.getArray(1).getArray();
        } catch (SQLException e) {
            if (FailureKind.of(e).precedesCommit()) {
                throw e;
            }
            throw e.getCause() instanceof SocketTimeoutException
                    ? new UnknownOutcomeException(describe(e), e)
                    : UnknownOutcomeException.ambiguousError(describe(e), e);
        }
    }

    private static String describe(Throwable cause) {
        return "PostgreSQL did not confirm the write, which may have been applied: " + cause.getMessage();
    }
}
