package io.davit.registry.watchcache;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.watchcache.WatchCache.Snapshot;
import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads revisions that the cache no longer has from the store's history, or reports that a resourceVersion is too old.
 */
final class StoreHistory {

    private static final Logger LOG = System.getLogger(StoreHistory.class.getName());

    private final Store store;
    private final String prefix;

    StoreHistory(Store store, String prefix) {
        this.store = store;
        this.prefix = prefix;
    }

    /** Returns the resource that the keys belong to. */
    GroupResource resource() {
        String[] parts = prefix.split("/", -1);
        return parts.length == 5 ? new GroupResource(parts[2], parts[3]) : new GroupResource("", parts[2]);
    }

    /** Objects as they were at a revision. */
    Snapshot list(
            String keyPrefix,
            @Nullable String after,
            int limit,
            long revision,
            Predicate<CachedObject> filter,
            Function<Entry, CachedObject> mapper) {
        List<CachedObject> matches = new ArrayList<>();
        String from = after;
        int pageLimit = Page.FIRST_LIMIT;
        while (true) {
            Page page = store.list(keyPrefix, from, limit > 0 ? Math.min(limit, pageLimit) : pageLimit, revision);
            long remaining = page.entries().size() + page.remaining();
            for (Entry entry : page.entries()) {
                CachedObject object = mapper.apply(entry);
                from = entry.key();
                remaining--;
                if (filter.test(object)) {
                    matches.add(object);
                    if (matches.size() == limit) {
                        return new Snapshot(matches, revision, remaining > 0, remaining);
                    }
                }
            }
            if (!page.more()) {
                return new Snapshot(matches, revision, false, 0);
            }
            pageLimit = page.nextLimit();
        }
    }

    static ApiException tooOldError(long requested, long oldest) {
        return ApiException.expired("too old resource version: " + requested + " (" + oldest + ")");
    }

    /** Adds the changes in a revision range that the change log has evicted, from the store's history. */
    void replay(long after, long upTo, ReplayBuffer buffer) {
        CountDownLatch done = new CountDownLatch(1);
        AtomicBoolean full = new AtomicBoolean();
        try (Subscription replay = store.watch(prefix, after, new WatchListener() {
            @Override
            public void changed(Change change) {
                if (change.revision() <= upTo && !full.get() && !buffer.add(toEvent(change))) {
                    full.set(true);
                }
                if (change.revision() >= upTo || full.get()) {
                    done.countDown();
                }
            }

            @Override
            public void progress(long revision) {
                if (revision >= upTo) {
                    done.countDown();
                }
            }
        })) {
            if (!done.await(10, TimeUnit.SECONDS)) {
                throw new StoreException("timed out reading the store's history: try again");
            }
        } catch (CompactedException e) {
            throw tooOldError(after, e.compacted() + 1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted", e);
        }
        if (full.get()) {
            throw historyTooLarge(after, upTo);
        }
    }

    private ApiException historyTooLarge(long after, long oldest) {
        GroupResource resource = resource();
        Metrics.TERMINATED_REQUESTS
                .withLabels("WATCH", resource.group(), "", resource.resource(), "", "", "apiserver", "410")
                .inc();
        LOG.log(
                Level.WARNING,
                "rejected a watch: not enough memory to replay the changes since its resourceVersion; the client can relist resource={0}",
                resource);
        return tooOldError(after, oldest);
    }

    private static CacheEvent toEvent(Change change) {
        Entry entry = change.entry();
        Entry previous = change.previous();
        return new CacheEvent(
                change.revision(),
                change.key(),
                entry == null ? null : CachedObject.of(entry),
                previous == null ? null : CachedObject.of(previous),
                System.nanoTime(),
                0);
    }
}
