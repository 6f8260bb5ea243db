package io.davit.storage.postgresql;

import io.davit.storage.CheckpointStore;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import io.davit.storage.SharedStore;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL engine, which any number of processes can share.
 *
 * <p>Reads are linearizable. A write is delivered to this process's watches before it returns, unless that takes longer than
 * {@link #MAX_DELIVERY_WAIT}.
 */
public final class PostgresqlStore implements SharedStore, CheckpointStore {

    /** The empty file that tells a checkpoint of this store from one of the in-memory store, whose format it has. */
    private static final String CHECKPOINT_MARKER = "postgresql";

    private static final Duration MAX_DELIVERY_WAIT = Duration.ofSeconds(2);

    private final Database database;
    private final ChangeFeed feed;
    private final VersionReader reader;
    private final BatchWriter writer;
    private final Compactor compactor;
    private final AtomicReference<@Nullable StoreException> closeCause = new AtomicReference<>();

    private PostgresqlStore(Database database, ChangeFeed feed, Confirmations confirmations) {
        this.database = database;
        this.feed = feed;
        this.reader = new VersionReader(database, confirmations, feed::position);
        this.writer = new BatchWriter(database, feed, confirmations);
        this.compactor = new Compactor(database, feed);
    }

    /**
     * Opens the store, and creates its schema if necessary.
     *
     * @throws StoreException if the database cannot be used; the message never contains the password
     */
    public static PostgresqlStore open(PostgresqlOptions options) {
        return open(options.connections(), options.schema());
    }

    /** Like {@link #open(PostgresqlOptions)}, with connections whose settings may change. */
    public static PostgresqlStore open(ConnectionFactory connections, String schema) {
        Schema.requireValidName(schema);
        Database database = Database.open(connections, schema);
        try {
            Confirmations confirmations = new Confirmations();
            PostgresqlStore store =
                    new PostgresqlStore(database, ChangeFeed.fromLatest(database, confirmations), confirmations);
            var unused = store.feed.loss().thenAccept(store::terminate);
            store.writer.start();
            store.feed.start();
            return store;
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Returns whether this store has written the checkpoint in a directory. */
    public static boolean isCheckpoint(Path directory) {
        return Files.exists(directory.resolve(CHECKPOINT_MARKER));
    }

    /** Advances the revision past one that clients have seen in another store, and discards the history. */
    public void raise(long revision) {
        requireOpen();
        database.call(session -> {
            Restores.advancePast(session, revision);
            return revision;
        });
        catchUp();
    }

    @Override
    public AutoCloseable compactKeeping(Duration retention) {
        return compactor.schedule(retention);
    }

    @Override
    public void whenLost(Consumer<StoreException> callback) {
        var unused = feed.loss().thenAccept(cause -> {
            terminate(cause);
            callback.accept(cause);
        });
    }

    @Override
    public long revision() {
        requireOpen();
        return feed.progress().revision();
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public boolean isDisconnected() {
        return feed.isDisconnected();
    }

    @Override
    public boolean isWritable() {
        return writer.isWritable();
    }

    @Override
    public boolean skipsRevisions() {
        return true;
    }

    @Override
    public void catchUp() {
        requireOpen();
        feed.catchUp();
    }

    @Override
    public long compactedRevision() {
        requireOpen();
        return feed.compactedRevision();
    }

    @Override
    public Optional<Entry> get(String key) {
        return get(key, VersionReader.LATEST);
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        requireOpen();
        return reader.get(key, revision);
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        requireOpen();
        return reader.list(prefix, after, limit, revision == 0 ? VersionReader.LATEST : revision);
    }

    @Override
    public <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        requireOpen();
        return reader.scan(prefix, mapper);
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        feed.watches().requireNotTelling();
        if (value == null && expected == 0) {
            return new Outcome.Stale(get(key).orElse(null));
        }
        while (true) {
            long revision = writer.write(key, expected, value);
            if (revision > 0) {
                feed.progress().await(revision, MAX_DELIVERY_WAIT);
                return new Outcome.Committed(revision);
            }
            Optional<Entry> current = get(key);
            // Otherwise the key has been deleted since the comparison, which would now succeed.
            if (current.map(Entry::modRevision).orElse(0L) != expected) {
                return new Outcome.Stale(current.orElse(null));
            }
        }
    }

    @Override
    public Subscription watch(String prefix, long revision, WatchListener listener) {
        if (revision < compactedRevision()) {
            throw new CompactedException(revision, compactedRevision());
        }
        return feed.watches().start(prefix, revision, listener);
    }

    @Override
    public void compact(long revision) {
        if (revision > revision()) {
            catchUp();
            if (revision > revision()) {
                throw new FutureRevisionException(revision, revision());
            }
        }
        compactor.compact(revision);
    }

    @Override
    public void checkpoint(Path directory) {
        requireOpen();
        reader.checkpoint(directory);
        try {
            Files.createFile(directory.resolve(CHECKPOINT_MARKER));
        } catch (IOException e) {
            throw new StoreException("cannot write a checkpoint into " + directory + ": " + e, e);
        }
    }

    @Override
    public Store openCheckpoint(Path directory) {
        return MemoryStore.open(directory);
    }

    @Override
    public void close() {
        terminate(new StoreException("the store is closed"));
    }

    private void terminate(StoreException cause) {
        if (!closeCause.compareAndSet(null, cause)) {
            return;
        }
        try {
            writer.close(cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        feed.close();
        database.close();
        feed.watches().end(cause);
        feed.progress().markDelivered(Long.MAX_VALUE);
    }

    private void requireOpen() {
        StoreException cause = closeCause.get();
        if (cause != null) {
            throw cause;
        }
    }
}
