package io.davit.app.server;

import io.davit.app.cli.Problem;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.Subscription;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.etcd.EtcdStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Writes what one store has into another one, which is empty and whose revisions go on after those of the first.
 *
 * <p>At the end it forgets how the copies came to be. A client that goes on watching from the revision that it knew is then told to list again, and never sees
 * a revision twice.
 */
public final class StoreCopy {

    private static final String OBJECTS = "/registry/";
    private static final int PAGE = 500;

    private StoreCopy() {}

    /** Copies what a data directory has; tells how many objects that are. */
    public static long toEtcd(Path directory, EtcdStore etcd) {
        try (Store store = EmbeddedStore.open(directory)) {
            if (!etcd.list("", null, 1, 0).entries().isEmpty()) {
                throw new Problem("etcd has objects under this prefix already: choose another with --etcd-prefix,"
                        + " or delete them (etcdctl del --prefix)");
            }
            etcd.raise(store.revision());
            return StoreCopy.copy(store, etcd);
        }
    }

    /** How many objects there are. */
    public static long copy(Store from, Store to) {
        long copied = 0;
        AtomicBoolean changed = new AtomicBoolean();
        try (Subscription _ = from.watch(OBJECTS, from.revision(), change -> changed.set(true));
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            String after = null;
            Page page;
            do {
                page = from.list(OBJECTS, after, PAGE, 0);
                List<Future<?>> writes = new ArrayList<>();
                for (Entry entry : page.entries()) {
                    writes.add(writers.submit(() -> write(to, entry)));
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
            throw new Problem("the copy is not whole: " + Problem.describe(cause), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem("the copy is not whole: it was interrupted", e);
        }
        if (changed.get()) {
            throw new Problem("the copy is not whole: somebody has written to the source meanwhile; stop all servers");
        }
        to.compact(to.revision());
        return copied;
    }

    private static void write(Store to, Entry entry) {
        if (!(to.compareAndSet(entry.key(), 0, entry.value()) instanceof Outcome.Committed)) {
            throw new Problem("somebody else writes to it: " + entry.key() + " is there already");
        }
    }
}
