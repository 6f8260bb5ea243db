package io.davit.storage.restore;

import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Copies a store into an empty one, whose revisions continue after those of the source.
 *
 * <p>The destination is compacted at the end. A client that resumes a watch from an old revision therefore has to
 * relist, and never sees a revision twice.
 */
public final class StoreCopier {

    private static final String KEY_PREFIX = "/registry/";
    private static final int MAX_PAGE_SIZE = 500;

    private StoreCopier() {}

    /** Copies all objects and returns their number. */
    public static long copy(Store from, Store to) {
        long copied = 0;
        AtomicBoolean changed = new AtomicBoolean();
        try (Subscription ignored = from.watch(KEY_PREFIX, from.revision(), change -> changed.set(true));
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            String after = null;
            int limit = Page.FIRST_LIMIT;
            Page page;
            do {
                page = from.list(KEY_PREFIX, after, limit, 0);
                limit = Math.min(MAX_PAGE_SIZE, page.nextLimit());
                List<Future<?>> writes = new ArrayList<>();
                for (Entry entry : page.entries()) {
                    writes.add(writers.submit(() -> createEntry(to, entry)));
                    after = entry.key();
                }
                for (Future<?> write : writes) {
                    write.get();
                }
                copied += writes.size();
            } while (page.more());
            from.catchUp();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new StoreException("the copy is incomplete: " + cause.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("the copy is incomplete: it was interrupted", e);
        }
        if (changed.get()) {
            throw new StoreException(
                    "the copy is incomplete: the source was modified during the copy; stop all servers");
        }
        to.compact(to.revision());
        return copied;
    }

    private static void createEntry(Store to, Entry entry) {
        if (!(to.compareAndSet(entry.key(), 0, entry.value()) instanceof Outcome.Committed)) {
            throw new StoreException(
                    "another process is writing to the destination: " + entry.key() + " already exists");
        }
    }
}
