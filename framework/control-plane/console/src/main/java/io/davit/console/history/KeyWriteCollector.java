package io.davit.console.history;

import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Collects the keys written to a store between two revisions, without their values. */
final class KeyWriteCollector implements WatchListener {

    private static final int TIMEOUT_SECONDS = 20;

    private final long endRevision;
    private final List<KeyWrite> writes = new ArrayList<>();
    private final CompletableFuture<List<KeyWrite>> writesFuture = new CompletableFuture<>();

    record KeyWrite(String key, long revision, boolean created, boolean deleted) {}

    private KeyWriteCollector(long endRevision) {
        this.endRevision = endRevision;
    }

    /** Returns the writes after revision {@code after}, up to and including {@code upTo}, oldest first. */
    static List<KeyWrite> collect(Store store, String prefix, long after, long upTo) {
        KeyWriteCollector changes = new KeyWriteCollector(upTo);
        try (Subscription unused = store.watch(prefix, after, changes)) {
            return changes.writesFuture
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new StoreException("cannot read the store's history: try again", e);
        }
    }

    @Override
    public void changed(io.davit.storage.Change change) {
        if (change.revision() <= endRevision && !writesFuture.isDone()) {
            writes.add(new KeyWrite(change.key(), change.revision(), change.isCreate(), change.isDelete()));
        }
    }

    @Override
    public void progress(long revision) {
        if (revision >= endRevision) {
            writesFuture.complete(writes);
        }
    }

    @Override
    public void failed(StoreException cause) {
        writesFuture.completeExceptionally(cause);
    }
}
