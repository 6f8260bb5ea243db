package io.davit.registry.watchcache;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.registry.memory.ObjectMemory;
import io.davit.registry.metrics.Metrics;
import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.Scan;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The watch cache: all objects under one key prefix, and a log of their recent changes.
 *
 * <p>It is fed by a single watch on the store, so it sees revisions in order and without gaps. With an in-process
 * engine, a write is in the cache before it is acknowledged; otherwise {@link #awaitRevision} waits for a revision. Reads are
 * lock-free and use an immutable {@link State}.
 */
public final class WatchCache implements AutoCloseable {

    private static final Logger LOG = System.getLogger(WatchCache.class.getName());

    private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(5).toNanos();
    private static final Duration MAX_RESTART_BACKOFF = Duration.ofSeconds(5);

    /** The maximum number of changes that a watch may lag behind, unless the memory limit ends it first. */
    private static final long MAX_LAG_EVENTS = 20_000;

    /** The shared memory budget of watches that replay old changes from the store. */
    private static final MemoryBudget REPLAY_BUDGET =
            new MemoryBudget(Math.max(16L << 20, Runtime.getRuntime().maxMemory() / 16));

    private final Store store;
    private final StoreHistory history;
    private final String prefix;
    private final ObjectMemory.Account account;
    private final ListSnapshotCache listSnapshotCache = new ListSnapshotCache();
    private final CacheCompression compression = new CacheCompression();
    private final Set<CacheWatcher> watchers = ConcurrentHashMap.newKeySet();
    private final Subscription subscription;
    private volatile State state;

    /** The revision of the last restart. Watches cannot resume from before it. */
    private volatile long restartRevision;

    /** The ranges of revisions that the store has skipped: the next revision, by the one before the range. */
    private final NavigableMap<Long, Long> gaps = new ConcurrentSkipListMap<>();

    /** The revision up to which all changes are in the log, and which a watcher may report as its progress. */
    private volatile long changeLogRevision;

    private final ChangeLog changeLog;
    private volatile @Nullable StoreException failure;

    private WatchCache(Store store, String prefix, ObjectMemory.Account account, ChangeLogBudget budget) {
        this.store = store;
        this.prefix = prefix;
        this.account = account;
        this.history = new StoreHistory(store, prefix);
        Scan<CachedObject> all = store.scan(prefix, entry -> compression.trackAndCompress(CachedObject.of(entry)));
        CacheEvent start = new CacheEvent(all.revision(), "", null, null, System.nanoTime(), 0);
        changeLog = new ChangeLog(start, budget, this::terminateSlowWatchers);
        state = new State(SortedObjects.of(all.items()), start, all.revision());
        changeLogRevision = all.revision();
        subscription = store.watch(prefix, all.revision(), new StoreListener());
        all.items().forEach(object -> account.add(object.key(), footprint(object)));
    }

    public static WatchCache open(Store store, String prefix, ObjectMemory.Account account) {
        return open(store, prefix, account, ChangeLogBudget.GLOBAL);
    }

    static WatchCache open(Store store, String prefix, ObjectMemory.Account account, ChangeLogBudget budget) {
        return new WatchCache(store, prefix, account, budget);
    }

    private long footprint(@Nullable CachedObject object) {
        return object == null ? 0 : object.footprint() + (store.isInHeap() ? object.size() : 0);
    }

    /** Returns how much more memory a value takes than the object that it replaces, because it compresses less well. */
    public long compressedGrowth(CachedObject current, byte[] value) {
        return compression.growth(StoredJson.withoutRevision(current.json()), value);
    }

    public @Nullable CachedObject get(String key) {
        return currentState().objects().get(key);
    }

    /** Counts the objects whose keys start with {@code keyPrefix}, without scanning them. */
    public int countWithPrefix(String keyPrefix) {
        SortedObjects objects = currentState().objects();
        return objects.countBefore(prefixEnd(keyPrefix)) - objects.countBefore(keyPrefix);
    }

    /** Returns the latest state of all objects whose keys start with {@code keyPrefix}, in key order, with its revision. */
    public Snapshot list(String keyPrefix) {
        return list(keyPrefix, null, 0, object -> true);
    }

    /**
     * Returns a page of the latest state.
     *
     * @param after the exclusive start key; null to start at the beginning
     * @param limit the maximum number of objects; 0 for no limit
     * @param filter the filter
     */
    public Snapshot list(String keyPrefix, @Nullable String after, int limit, Predicate<CachedObject> filter) {
        State current = currentState();
        Snapshot page = readPage(current.objects(), keyPrefix, after, limit, current.revision(), filter);
        if (page.hasMore()) {
            listSnapshotCache.put(current.revision(), current.objects());
        }
        return page;
    }

    /**
     * Returns a page at a revision. It is served from memory if nothing has changed since or a paginated list has
     * pinned that revision, and otherwise from the store's history.
     */
    public Snapshot listAt(
            String keyPrefix, @Nullable String after, int limit, long at, Predicate<CachedObject> filter) {
        State current = currentState();
        SortedObjects objectsAtRevision = current.latestEvent().revision() <= at && at <= current.revision()
                ? current.objects()
                : listSnapshotCache.find(at);
        return objectsAtRevision == null
                ? history.list(keyPrefix, after, limit, at, filter, entry -> shareOrCompress(entry, current))
                : readPage(objectsAtRevision, keyPrefix, after, limit, at, filter);
    }

    /** Keeps a list from the store's history from holding a second copy of the cache. */
    private CachedObject shareOrCompress(Entry entry, State current) {
        CachedObject cached = current.objects().get(entry.key());
        return cached != null && cached.revision() == entry.modRevision()
                ? cached
                : compression.compress(CachedObject.of(entry));
    }

    private static Snapshot readPage(
            SortedObjects objects,
            String keyPrefix,
            @Nullable String after,
            int limit,
            long revision,
            Predicate<CachedObject> filter) {
        List<CachedObject> page = new ArrayList<>(limit > 0 ? Math.min(limit, 1024) : 16);
        String[] next = new String[1];
        objects.visitFrom(after == null ? keyPrefix : after + '\0', object -> {
            if (!object.key().startsWith(keyPrefix)) {
                return false;
            }
            if (limit > 0 && page.size() == limit) {
                next[0] = object.key();
                return false;
            }
            if (filter.test(object)) {
                page.add(object);
            }
            return true;
        });
        long remaining = next[0] == null ? 0 : objects.countBefore(prefixEnd(keyPrefix)) - objects.countBefore(next[0]);
        return new Snapshot(page, revision, next[0] != null, remaining);
    }

    /**
     * Returns an object at a revision, or null if it did not exist. It is served from memory if it has not changed
     * since, and otherwise from the store's history.
     *
     * @throws io.davit.storage.CompactedException if the revision was compacted
     * @throws io.davit.storage.FutureRevisionException if the revision is in the future
     */
    public @Nullable CachedObject getAt(String key, long at) {
        State current = currentState();
        CachedObject newest = current.objects().get(key);
        if (newest != null && newest.revision() <= at && at <= current.revision() && at > store.compactedRevision()) {
            return newest;
        }
        return store.get(key, at).map(CachedObject::of).orElse(null);
    }

    /** Returns the latest store revision that this cache is known to reflect. */
    public long revision() {
        return currentState().revision();
    }

    /** Returns a counter that increases with every change, for invalidating derived data. */
    public long changeCount() {
        return currentState().latestEvent().sequence();
    }

    /** Waits until the cache reaches a revision. Returns false on timeout. */
    public boolean awaitRevision(long minRevision, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (revision() < minRevision) {
            if (System.nanoTime() >= deadline) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
        return true;
    }

    /**
     * Starts watching the changes after a revision.
     *
     * @param onEvent called from any thread when new events may be available; must not block
     * @throws ApiException {@code Expired} if the changes after that revision are no longer retained
     */
    public CacheWatcher watch(long after, Runnable onEvent) {
        requireHistorySince(after);
        CacheWatcher watcher = register(createWatcher(after, onEvent));
        if (after < oldestResumableFrom(after)) {
            watcher.close();
            requireHistorySince(after);
        }
        return watcher;
    }

    private void requireHistorySince(long after) {
        long oldest = oldestResumableFrom(after);
        if (after < oldest) {
            throw StoreHistory.tooOldError(after, oldest);
        }
    }

    private long oldestResumableFrom(long revision) {
        Map.Entry<Long, Long> gap = gaps.lowerEntry(revision);
        return Math.max(restartRevision, gap == null ? 0 : gap.getValue());
    }

    /**
     * The log may advance during the replay. Its events stay linked, so the watcher still starts where the replay ends.
     */
    private CacheWatcher createWatcher(long from, Runnable onEvent) {
        ReplayBuffer replay = new ReplayBuffer(REPLAY_BUDGET);
        try {
            CacheEvent at = changeLog.oldestEvent();
            if (from < at.revision()) {
                history.replay(from, at.revision(), replay);
            }
            for (CacheEvent next = at.next(); next != null && next.revision() <= from; next = at.next()) {
                at = next;
            }
            return new CacheWatcher(this, replay, at, from, onEvent);
        } catch (RuntimeException e) {
            replay.close();
            throw e;
        }
    }

    /** Atomically lists the matching objects and starts a watcher at that state. */
    public ListAndWatch listAndWatch(String keyPrefix, Predicate<CachedObject> filter, Runnable onEvent) {
        long before = restartRevision;
        State current = currentState();
        ListAndWatch start = new ListAndWatch(
                readPage(current.objects(), keyPrefix, null, 0, current.revision(), filter),
                register(new CacheWatcher(
                        this, new ReplayBuffer(REPLAY_BUDGET), current.latestEvent(), current.revision(), onEvent)));
        if (before != restartRevision) {
            start.watcher().terminate();
        }
        return start;
    }

    long changeLogRevision() {
        return changeLogRevision;
    }

    void unregister(CacheWatcher watcher) {
        watchers.remove(watcher);
    }

    /**
     * Ends all watches and prevents resuming from before a revision, because objects are rendered differently from then
     * on.
     */
    public void restartWatches(long revision) {
        // later lists must return a resourceVersion from which a watch can start
        awaitRevision(revision, MAX_RESTART_BACKOFF);
        restartRevision = revision;
        terminateAllWatchers();
    }

    /** Ends all watches, for example when the resource is removed. */
    private void terminateAllWatchers() {
        watchers.forEach(CacheWatcher::terminate);
    }

    /** Ends the watches whose unread events were evicted from the log. */
    private void terminateSlowWatchers() {
        int terminated = 0;
        for (CacheWatcher watcher : watchers) {
            if (changeLog.hasEvictedAfter(watcher.lastReadEvent()) && watcher.terminateAsTooSlow()) {
                terminated++;
            }
        }
        recordTerminatedWatchers(terminated);
    }

    private void recordTerminatedWatchers(int watches) {
        if (watches > 0) {
            GroupResource resource = history.resource();
            Metrics.TERMINATED_WATCHERS
                    .withLabels(resource.group(), resource.resource())
                    .inc(watches);
            LOG.log(
                    Level.WARNING,
                    "terminated watches whose clients fell behind; they can resume resource={0} watches={1}",
                    resource,
                    watches);
        }
    }

    @Override
    public void close() {
        subscription.close();
        terminateAllWatchers();
        changeLog.close();
        account.close();
    }

    /** Events between the watcher's start position and its registration have not woken it. */
    private CacheWatcher register(CacheWatcher watcher) {
        watchers.add(watcher);
        if (watcher.hasNext()) {
            watcher.notifyListener();
        }
        return watcher;
    }

    /** Returns the smallest string that is greater than all strings with the prefix. */
    private static String prefixEnd(String keyPrefix) {
        return keyPrefix.substring(0, keyPrefix.length() - 1) + (char) (keyPrefix.charAt(keyPrefix.length() - 1) + 1);
    }

    private State currentState() {
        StoreException failed = failure;
        if (failed != null) {
            throw failed;
        }
        return state;
    }

    /** Applies changes from the store, one at a time. */
    private final class StoreListener implements WatchListener {

        @Override
        public void changed(Change change) {
            CacheEvent event = apply(change);
            long slowest = event.sequence();
            int terminated = 0;
            for (CacheWatcher watcher : watchers) {
                CacheEvent cacheEvent = watcher.lastReadEvent();
                if (event.sequence() - cacheEvent.sequence() > MAX_LAG_EVENTS
                        || changeLog.hasEvictedAfter(cacheEvent)) {
                    terminated += watcher.terminateAsTooSlow() ? 1 : 0;
                } else {
                    slowest = Math.min(slowest, cacheEvent.sequence());
                    watcher.notifyListener();
                }
            }
            recordTerminatedWatchers(terminated);
            changeLog.append(event, slowest);
        }

        @Override
        public void progress(long reached) {
            State current = state;
            if (reached > current.revision()) {
                state = new State(current.objects(), current.latestEvent(), reached);
                changeLogRevision = reached;
            }
        }

        @Override
        public void skipped(long after, long next) {
            gaps.put(after, next);
            watchers.stream()
                    .filter(watcher -> watcher.startRevision() > after && watcher.startRevision() < next)
                    .forEach(CacheWatcher::terminate);
        }

        @Override
        public void failed(StoreException cause) {
            failure = cause;
            terminateAllWatchers();
        }

        /** Publishes the new state before linking the event, so that a reader of the event also sees its state. */
        private CacheEvent apply(Change change) {
            State current = state;
            Entry entry = change.entry();
            CachedObject before = current.objects().get(change.key());
            if (before != null) {
                listSnapshotCache.recordSupersededBytes(before.size());
                compression.untrack(before);
            }
            CachedObject object = entry == null ? null : compression.trackAndCompress(CachedObject.of(entry));
            account.add(change.key(), footprint(object) - footprint(before));
            CacheEvent event = new CacheEvent(
                    change.revision(),
                    change.key(),
                    object,
                    before,
                    System.nanoTime(),
                    current.latestEvent().sequence() + 1);
            state = new State(
                    object == null
                            ? current.objects().without(change.key())
                            : current.objects().with(object),
                    event,
                    Math.max(current.revision(), change.revision()));
            current.latestEvent().setNext(event);
            changeLogRevision = state.revision();
            return event;
        }
    }

    /** An immutable snapshot: the objects, the latest event, and the revision up to which nothing else has changed. */
    private record State(SortedObjects objects, CacheEvent latestEvent, long revision) {}

    /**
     * A page of objects at a revision. {@code hasMore} is whether further keys follow, and {@code remainingCount} is their
     * count, ignoring selectors.
     */
    public record Snapshot(List<CachedObject> objects, long revision, boolean hasMore, long remainingCount) {}

    /** A state and the watcher that follows it. */
    public record ListAndWatch(Snapshot state, CacheWatcher watcher) {}
}
