package io.davit.registry.cache;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All objects under one key prefix, and the log of their latest changes.
 *
 * <p>It is fed by one watch of the store, so it shows revisions in order and without a gap. With an engine of this process a write
 * is in the cache before the writer hears of it; with another one, {@link #await} waits for a revision. Readers take no lock: all they need
 * is one immutable {@link State}.
 */
public final class ObjectCache implements AutoCloseable {

    private static final Logger LOG = System.getLogger(ObjectCache.class.getName());

    private static final long AWAIT_NANOS = Duration.ofMillis(5).toNanos();
    private static final Duration LONGEST_RESTART = Duration.ofSeconds(5);

    /** How many changes a watch may lag behind, where memory does not end it sooner. */
    private static final long MAX_LAG = 20_000;

    /** What watches that resume from long ago may hold together. */
    private static final Budget REPLAYS =
            new Budget(Math.max(16L << 20, Runtime.getRuntime().maxMemory() / 16));

    private final Store store;
    private final StoreHistory history;
    private final String prefix;
    private final PinnedStates pinned = new PinnedStates();
    private final Compression compression = new Compression();
    private final Set<Watcher> watchers = ConcurrentHashMap.newKeySet();
    private final Subscription subscription;
    private volatile State state;

    /** The revision of the last restart: no watch goes on from before it. */
    private volatile long restarted;

    /** The revision up to which every change is in the log: what a watcher may tell its reader to have seen. */
    private volatile long logged;

    private final ChangeLog log;
    private volatile @Nullable StoreException failure;

    private ObjectCache(Store store, String prefix, LogMemory memory) {
        this.store = store;
        this.prefix = prefix;
        this.history = new StoreHistory(store, prefix);
        Scan<CachedObject> all = store.scan(prefix, entry -> compression.add(CachedObject.of(entry)));
        CacheEvent start = new CacheEvent(all.revision(), "", null, null, System.nanoTime(), 0);
        log = new ChangeLog(start, memory, this::endThoseBehind);
        state = new State(SortedObjects.of(all.items()), start, all.revision());
        logged = all.revision();
        subscription = store.watch(prefix, all.revision(), new Feed());
    }

    public static ObjectCache open(Store store, String prefix) {
        return open(store, prefix, LogMemory.OF_PROCESS);
    }

    static ObjectCache open(Store store, String prefix, LogMemory memory) {
        return new ObjectCache(store, prefix, memory);
    }

    public String prefix() {
        return prefix;
    }

    public @Nullable CachedObject get(String key) {
        return current().objects().get(key);
    }

    /** How many objects there are whose keys start with {@code under}; quickly told. */
    public int size(String under) {
        SortedObjects objects = current().objects();
        return objects.before(endOf(under)) - objects.before(under);
    }

    /** The newest state of every object whose key starts with {@code under}, in key order, and the revision it shows. */
    public Snapshot list(String under) {
        return list(under, null, 0, object -> true);
    }

    /**
     * A part of the newest state.
     *
     * @param after only keys greater than this one; null for all
     * @param limit at most so many objects; 0 for no limit
     * @param wanted which objects to take
     */
    public Snapshot list(String under, @Nullable String after, int limit, Predicate<CachedObject> wanted) {
        State now = current();
        Snapshot page = page(now.objects(), under, after, limit, now.revision(), wanted);
        if (page.more()) {
            pinned.keep(now.revision(), now.objects());
        }
        return page;
    }

    /**
     * The state as it was at a revision: from memory while nothing changed since or a list that began there is still being paged
     * through, else from the store's history.
     */
    public Snapshot listAt(String under, @Nullable String after, int limit, long at, Predicate<CachedObject> wanted) {
        State now = current();
        SortedObjects then = now.newest().revision() <= at && at <= now.revision() ? now.objects() : pinned.at(at);
        return then == null
                ? history.list(under, after, limit, at, wanted)
                : page(then, under, after, limit, at, wanted);
    }

    private static Snapshot page(
            SortedObjects objects,
            String under,
            @Nullable String after,
            int limit,
            long revision,
            Predicate<CachedObject> wanted) {
        List<CachedObject> taken = new ArrayList<>(limit > 0 ? Math.min(limit, 1024) : 16);
        String[] next = new String[1];
        objects.from(after == null ? under : after + '\0', object -> {
            if (!object.key().startsWith(under)) {
                return false;
            }
            if (limit > 0 && taken.size() == limit) {
                next[0] = object.key();
                return false;
            }
            if (wanted.test(object)) {
                taken.add(object);
            }
            return true;
        });
        long remaining = next[0] == null ? 0 : objects.before(endOf(under)) - objects.before(next[0]);
        return new Snapshot(taken, revision, next[0] != null, remaining);
    }

    /**
     * One object as it was at a revision, null when there was none: the newest state while it did not change since, else from the store's
     * history.
     *
     * @throws io.davit.storage.CompactedException when the revision is no longer kept
     * @throws io.davit.storage.FutureRevisionException when it is yet to come
     */
    public @Nullable CachedObject getAt(String key, long at) {
        State now = current();
        CachedObject newest = now.objects().get(key);
        if (newest != null && newest.revision() <= at && at <= now.revision() && at > store.compactedRevision()) {
            return newest;
        }
        return store.get(key, at).map(CachedObject::of).orElse(null);
    }

    /** The newest revision of the whole store that this cache is known to have. */
    public long revision() {
        return current().revision();
    }

    /** Grows with every change of an object; tells whether what was derived from the objects is still true. */
    public long changes() {
        return current().newest().sequence();
    }

    /** Waits until the cache shows a revision; false when the time ran out first. */
    public boolean await(long wanted, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (revision() < wanted) {
            if (System.nanoTime() >= deadline) {
                return false;
            }
            LockSupport.parkNanos(AWAIT_NANOS);
        }
        return true;
    }

    /**
     * Starts to follow the changes after a revision.
     *
     * @param wake called, by any thread and without blocking, whenever there may be something new to read
     * @throws ApiException {@code Expired} when changes after that revision are no longer kept
     */
    public Watcher watch(long after, Runnable wake) {
        requireSince(after);
        Watcher watcher = register(place(after, wake));
        if (after < restarted) {
            watcher.close();
            requireSince(after);
        }
        return watcher;
    }

    private void requireSince(long after) {
        if (after < restarted) {
            throw StoreHistory.tooOld(after, restarted);
        }
    }

    /** The log may move on during the replay. Its events stay linked, so the watcher still starts where the replay ends. */
    private Watcher place(long from, Runnable wake) {
        Replay older = new Replay(REPLAYS);
        try {
            CacheEvent at = log.oldest();
            if (from < at.revision()) {
                history.replay(from, at.revision(), older);
            }
            for (CacheEvent next = at.next(); next != null && next.revision() <= from; next = at.next()) {
                at = next;
            }
            return new Watcher(this, older, at, from, wake);
        } catch (RuntimeException e) {
            older.close();
            throw e;
        }
    }

    /** The newest state of some objects, and a watcher that follows from exactly there. */
    public Start listAndWatch(String under, Predicate<CachedObject> wanted, Runnable wake) {
        long before = restarted;
        State now = current();
        Start start = new Start(
                page(now.objects(), under, null, 0, now.revision(), wanted),
                register(new Watcher(this, new Replay(REPLAYS), now.newest(), now.revision(), wake)));
        if (before != restarted) {
            start.watcher().end();
        }
        return start;
    }

    long logged() {
        return logged;
    }

    void forget(Watcher watcher) {
        watchers.remove(watcher);
    }

    /** Ends all watches, and lets none go on from before a revision: what they told of looks different now. */
    public void restart(long revision) {
        // whoever lists from now on must get a version from which it may watch
        await(revision, LONGEST_RESTART);
        restarted = revision;
        endWatches();
    }

    /** Ends all watches, as when the resource ceases to exist. */
    private void endWatches() {
        watchers.forEach(Watcher::end);
    }

    /** Ends the watches for which the log no longer has what they have yet to read. */
    private void endThoseBehind() {
        int ended = 0;
        for (Watcher watcher : watchers) {
            if (log.hasForgottenAfter(watcher.place()) && watcher.fallBehind()) {
                ended++;
            }
        }
        tellEnded(ended);
    }

    private void tellEnded(int watches) {
        if (watches > 0) {
            GroupResource resource = history.resource();
            Metrics.TERMINATED_WATCHERS
                    .with(resource.group(), resource.resource())
                    .add(watches);
            LOG.log(
                    Level.WARNING,
                    "ended watches whose clients do not read as fast as objects change; they can start again resource={0} watches={1}",
                    resource,
                    watches);
        }
    }

    @Override
    public void close() {
        subscription.close();
        endWatches();
        log.close();
    }

    /** What came between the watcher's place and its registration did not wake it. */
    private Watcher register(Watcher watcher) {
        watchers.add(watcher);
        if (watcher.hasNext()) {
            watcher.wake();
        }
        return watcher;
    }

    /** The smallest text that is greater than all that start with a prefix. */
    private static String endOf(String under) {
        return under.substring(0, under.length() - 1) + (char) (under.charAt(under.length() - 1) + 1);
    }

    private State current() {
        StoreException failed = failure;
        if (failed != null) {
            throw failed;
        }
        return state;
    }

    /** Changes from the store, one at a time. */
    private final class Feed implements WatchListener {

        @Override
        public void changed(Change change) {
            CacheEvent event = apply(change);
            long slowest = event.sequence();
            int ended = 0;
            for (Watcher watcher : watchers) {
                CacheEvent place = watcher.place();
                if (event.sequence() - place.sequence() > MAX_LAG || log.hasForgottenAfter(place)) {
                    ended += watcher.fallBehind() ? 1 : 0;
                } else {
                    slowest = Math.min(slowest, place.sequence());
                    watcher.wake();
                }
            }
            tellEnded(ended);
            log.add(event, slowest);
        }

        @Override
        public void progress(long reached) {
            State now = state;
            if (reached > now.revision()) {
                state = new State(now.objects(), now.newest(), reached);
                logged = reached;
            }
        }

        @Override
        public void failed(StoreException cause) {
            failure = cause;
            endWatches();
        }

        /** The new state is set before the event is linked, so whoever sees the event can read what it tells of. */
        private CacheEvent apply(Change change) {
            State now = state;
            Entry entry = change.entry();
            CachedObject before = now.objects().get(change.key());
            if (before != null) {
                pinned.replaced(before.size());
                compression.remove(before);
            }
            CachedObject object = entry == null ? null : compression.add(CachedObject.of(entry));
            CacheEvent event = new CacheEvent(
                    change.revision(),
                    change.key(),
                    object,
                    before,
                    System.nanoTime(),
                    now.newest().sequence() + 1);
            state = new State(
                    object == null
                            ? now.objects().without(change.key())
                            : now.objects().with(object),
                    event,
                    Math.max(now.revision(), change.revision()));
            now.newest().next(event);
            logged = state.revision();
            return event;
        }
    }

    /** What there is at one moment: the objects, the event that made them so, and the revision up to which nothing else happened. */
    private record State(SortedObjects objects, CacheEvent newest, long revision) {}

    /** Objects at a revision; {@code more} whether further keys follow, {@code remaining} how many (selectors aside). */
    public record Snapshot(List<CachedObject> objects, long revision, boolean more, long remaining) {}

    /** A state and the watcher that follows it. */
    public record Start(Snapshot state, Watcher watcher) {}
}
