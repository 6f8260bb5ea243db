package io.davit.operator.runtime.informer;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.cache.Informer;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.api.WatchStream;
import io.davit.operator.runtime.schedule.Platform;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and watches a collection to keep an in-memory copy, like client-go's {@code Reflector}.
 *
 * <p>A closed watch resumes from its last {@code resourceVersion}. If that has expired or the watch keeps failing, the
 * reflector relists and reports the differences. An object that cannot be deserialized is kept as a {@linkplain
 * Unreadable placeholder}.
 */
public final class Reflector<T extends HasMetadata> implements Informer<T> {

    private static final Logger LOG = LoggerFactory.getLogger(Reflector.class);
    private static final int HTTP_FORBIDDEN = 403;
    private static final int HTTP_NOT_FOUND = 404;
    private static final int HTTP_GONE = 410;
    private static final int HTTP_TOO_MANY_REQUESTS = 429;

    /**
     * After this many consecutive server errors, the reflector relists, because the resource version may be their
     * cause.
     */
    private static final int FAILURES_BEFORE_RELIST = 2;

    /** The watch timeout is between one and two times this, to spread clients across API server replicas. */
    private static final int WATCH_TIMEOUT_SECONDS = 300;

    /** A watch that ends sooner, and without an event, counts as failed. */
    private static final Duration MIN_WATCH_DURATION = Duration.ofSeconds(1);

    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofMillis(50), Duration.ofSeconds(30));

    private final ApiClient api;
    private final Platform platform;
    private final String path;
    private final Class<T> type;
    private final Predicate<T> filter;
    private final UnaryOperator<T> transform;
    private final Storage<T> storage;
    private final Consumer<ObjectChange<T>> listener;
    private final Indexer<T> indexer = new Indexer<>();
    private final CompletableFuture<Void> initialSync = new CompletableFuture<>();
    private volatile Consumer<Predicate<T>> listCompletedListener = missing -> {};
    private volatile @Nullable Thread watchThread;
    private volatile String lastSyncResourceVersion = "";
    private volatile @Nullable String staleReason = "the cache has not synced yet";
    private volatile boolean closed;
    private volatile boolean streamingListEnabled;
    private volatile boolean forbidden;
    private volatile boolean failedRepeatedly;
    private volatile int lastFailureCode;
    private volatile @Nullable Runnable accessRestoredListener;

    /** The number of consecutive failed attempts. */
    private int consecutiveFailureCount;

    /**
     * @param path the collection path, which may have a query with selectors
     * @param type {@link io.fabric8.kubernetes.api.model.PartialObjectMetadata} for metadata only
     * @param transform transforms each object before it is cached
     * @param listener called sequentially for each change, after it has been stored
     */
    public Reflector(
            ApiClient api, String path, Class<T> type, UnaryOperator<T> transform, Consumer<ObjectChange<T>> listener) {
        this(api, path, type, any -> true, transform, Storage.uncompressed(), listener);
    }

    /** @param filter selects the objects to cache. After its result changes, call {@link #evictFilteredOut} or {@link #relist}. */
    Reflector(
            ApiClient api,
            String path,
            Class<T> type,
            Predicate<T> filter,
            UnaryOperator<T> transform,
            Storage<T> storage,
            Consumer<ObjectChange<T>> listener) {
        this.storage = storage;
        this.filter = filter;
        this.api = api;
        this.platform = api.platform();
        this.path = path;
        this.type = type;
        this.transform = transform;
        this.listener = listener;
    }

    /** Reads lists one object at a time instead of one page at a time, and returns this reflector. */
    public Reflector<T> withStreamingLists() {
        streamingListEnabled = true;
        return this;
    }

    @Override
    public synchronized CompletableFuture<Void> start() {
        if (watchThread == null) {
            restartWatchThread(initialSync);
        }
        return initialSync;
    }

    /**
     * Cancels the watch and starts again with a new list. The future completes when that list has been delivered, and
     * never if this method is called again before. A cache that has never synced has no readers yet, so no caller
     * waits for it.
     */
    synchronized CompletableFuture<Void> relist() {
        if (watchThread == null) {
            return CompletableFuture.completedFuture(null); // it lists when it starts
        }
        if (!initialSync.isDone()) {
            restartWatchThread(initialSync);
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> synced = new CompletableFuture<>();
        restartWatchThread(synced);
        return synced;
    }

    /** Removes the objects that the filter no longer selects, and passes them to the action instead of the listener. */
    void evictFilteredOut(Consumer<T> action) {
        for (Key key : indexer.keys()) {
            T object = indexer.get(key);
            if (object != null && !filter.test(object) && indexer.removeIf(key, filter.negate())) {
                action.accept(object);
            }
        }
    }

    private void restartWatchThread(CompletableFuture<Void> synced) {
        Thread previous = watchThread;
        // The response stream blocks inside a monitor, which would pin a virtual thread before Java 24 (JEP 491).
        Platform.ThreadType threadType =
                Runtime.version().feature() < 24 ? Platform.ThreadType.DAEMON : Platform.ThreadType.VIRTUAL;
        Thread next = platform.newThread(
                threadType,
                "watch " + path + " as " + type.getSimpleName(),
                () -> runAfterPreviousThread(previous, synced));
        watchThread = next;
        next.start();
    }

    private void runAfterPreviousThread(@Nullable Thread previous, CompletableFuture<Void> synced) {
        try {
            if (previous != null) {
                previous.interrupt();
                previous.join();
            }
            lastSyncResourceVersion = "";
            listAndWatch(synced);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isCancelled() {
        return closed || !Thread.currentThread().equals(watchThread);
    }

    /** Waits briefly for the watch to be cancelled, so that the client has no open watches when it is closed. */
    @Override
    public void close() {
        Thread running;
        synchronized (this) {
            closed = true;
            running = watchThread;
        }
        initialSync.completeExceptionally(new IllegalStateException("closed"));
        if (running != null) {
            running.interrupt();
            try {
                platform.join(running, CLOSE_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public @Nullable String problem() {
        return staleReason;
    }

    /** The {@code resourceVersion} up to which everything has been reported; empty before the first list. */
    String lastSyncResourceVersion() {
        return lastSyncResourceVersion;
    }

    /**
     * Lists the objects, and returns whether the cache has the same versions. Returns true if the reflector has not
     * started.
     */
    boolean cacheMatchesServer() {
        if (!initialSync.isDone() || forbidden) {
            return true;
        }
        List<T> listed =
                api.list(path, type, transform).items().stream().filter(filter).toList();
        return listed.size() == indexer.size()
                && listed.stream().allMatch(object -> {
                    T cached = indexer.get(Key.of(object));
                    return cached != null && Objects.equals(resourceVersion(cached), resourceVersion(object));
                });
    }

    @Override
    public List<T> all() {
        return indexer.list();
    }

    @Override
    public @Nullable T get(Key key) {
        return indexer.get(key);
    }

    List<T> find(String index, String indexKey) {
        return indexer.find(index, indexKey);
    }

    List<Key> keys() {
        return indexer.keys();
    }

    List<Key> keys(String index, String indexKey) {
        return indexer.keys(index, indexKey);
    }

    int count(String index, String indexKey) {
        return indexer.count(index, indexKey);
    }

    List<String> indexKeys(String index) {
        return indexer.indexKeys(index);
    }

    int size() {
        return indexer.size();
    }

    /** Adds an index. Must be called before the reflector starts. */
    void addIndex(String name, Function<T, List<String>> keys) {
        indexer.addIndex(name, keys);
    }

    /**
     * Sets the listener that is called after each list, before {@link #lastSyncResourceVersion} advances. Its argument tests whether an
     * object is old enough to be in that list, but is not.
     */
    void onListCompleted(Consumer<Predicate<T>> listener) {
        listCompletedListener = listener;
    }

    /**
     * Lets {@link #start} and {@link #relist} complete when the API server denies access. The reflector keeps retrying.
     *
     * @param onRestored called when the cache has synced after that
     */
    void tolerateForbidden(Runnable onRestored) {
        accessRestoredListener = onRestored;
    }

    /** Returns whether a denial was {@linkplain #tolerateForbidden tolerated}, and the cache has not synced since. */
    boolean isForbidden() {
        return forbidden;
    }

    /** Returns whether the watch keeps failing. One that is starting, or has failed once, does not. */
    boolean isFailing() {
        return failedRepeatedly || forbidden;
    }

    /** Returns the status code of the last failure, or 0 if it had no response. */
    int lastFailureCode() {
        return lastFailureCode;
    }

    private void listAndWatch(CompletableFuture<Void> synced) {
        long connectionLostNanos = platform.nanoTime();
        if (forbidden) {
            consecutiveFailureCount = 0; // a relist must not wait for the backoff
        }
        while (!isCancelled()) {
            boolean resumes = !lastSyncResourceVersion.isEmpty();
            try {
                // The first watch that ends early without an error is resumed immediately.
                sleepBeforeRetry(staleReason == null ? consecutiveFailureCount - 1 : consecutiveFailureCount);
                api.awaitReachable(connectionLostNanos);
                if (!resumes) {
                    list();
                }
                if (!watch(synced)) {
                    consecutiveFailureCount++;
                }
            } catch (InterruptedException e) {
                return;
            } catch (IOException | RuntimeException e) {
                if (!Thread.currentThread().equals(watchThread)) {
                    return; // interrupted for a relist
                }
                int code = e instanceof KubernetesClientException rejection ? rejection.getCode() : 0;
                lastFailureCode = code;
                if (code == 0) {
                    connectionLostNanos = platform.nanoTime();
                }
                if (code == HTTP_NOT_FOUND && synced != initialSync) {
                    synced.complete(null); // a kind whose CRD was removed has no objects to wait for
                }
                if (needsRelist(e, code)) {
                    lastSyncResourceVersion = "";
                }
                Causes.findOutOfMemoryError(e).ifPresent(Causes::reportUncaught);
                String reason = Causes.describe(e);
                // An old resourceVersion expires with each compaction and CRD change, but that of a fresh list must
                // not.
                if (code != HTTP_GONE || !resumes) {
                    recordFailure(reason);
                }
                staleReason = reason;
                if (code == HTTP_FORBIDDEN && accessRestoredListener != null) {
                    forbidden = true;
                    lastSyncResourceVersion = "";
                    completeUnlessCancelled(synced);
                }
            } catch (Error e) {
                // The handler may end the process. If it does not, the watch must go on.
                staleReason = "the watch failed with an error";
                lastSyncResourceVersion = "";
                consecutiveFailureCount++;
                Causes.reportUncaught(e);
            }
        }
    }

    /** A list from before a relist may lack objects that the filter now selects. */
    private synchronized void completeUnlessCancelled(CompletableFuture<Void> synced) {
        if (!isCancelled()) {
            synced.complete(null);
        }
    }

    private boolean needsRelist(Exception failure, int code) {
        return switch (failure) {
            case IOException ignored -> false;
            case KubernetesClientException ignored ->
                code == HTTP_GONE
                        || (code > 0
                                && code != HTTP_TOO_MANY_REQUESTS
                                && consecutiveFailureCount >= FAILURES_BEFORE_RELIST);
            default -> true;
        };
    }

    private void recordFailure(String reason) {
        consecutiveFailureCount++;
        failedRepeatedly = consecutiveFailureCount > 1;
        // A single failure is not logged, because dropped connections are normal.
        if (!closed && (consecutiveFailureCount == 2 || (consecutiveFailureCount > 2 && !reason.equals(staleReason)))) {
            LOG.warn("Failed to watch {}, retrying: {}", path, reason);
        }
    }

    /** Backs off exponentially, with jitter so that watches do not reconnect at the same time. */
    private void sleepBeforeRetry(int failures) throws InterruptedException {
        if (failures > 0) {
            long max = BACKOFF.delayAfter(failures).toMillis();
            platform.sleep(Duration.ofMillis(platform.random().nextLong(max / 2, max)));
        }
    }

    private void list() throws IOException {
        Set<Key> absent = new HashSet<>(indexer.keys());
        BiConsumer<T, ByteBuffer> action = (object, json) -> {
            absent.remove(Key.of(object));
            put(object, json, true);
        };
        String listed = streamingListEnabled
                ? api.stream(path, type, action)
                : api.forEach(path, type, storage.firstPageSize(), action);
        absent.forEach(this::remove);
        listCompletedListener.accept(
                object -> RecentWrites.parseResourceVersion(object) <= RecentWrites.parseResourceVersion(listed)
                        && filter.test(object)
                        && indexer.get(Key.of(object)) == null);
        lastSyncResourceVersion = listed;
    }

    /**
     * Watches until the server closes the stream, and returns whether the watch worked. If it did, the failure count is
     * reset however it ends.
     */
    private boolean watch(CompletableFuture<Void> synced) throws IOException {
        Duration time =
                Duration.ofSeconds(WATCH_TIMEOUT_SECONDS + platform.random().nextInt(WATCH_TIMEOUT_SECONDS));
        String startResourceVersion = lastSyncResourceVersion;
        boolean worked;
        try (WatchStream<T> events = api.watch(path, type, startResourceVersion, time)) {
            long connected = platform.nanoTime();
            staleReason = null;
            failedRepeatedly = false;
            if (forbidden) {
                forbidden = false;
                LOG.info("Access to {} is restored", path);
                Objects.requireNonNull(accessRestoredListener).run();
            }
            completeUnlessCancelled(synced);
            try {
                handleEvents(events);
            } finally {
                worked = !lastSyncResourceVersion.equals(startResourceVersion)
                        || platform.nanoTime() - connected > MIN_WATCH_DURATION.toNanos();
                if (worked) {
                    consecutiveFailureCount = 0;
                }
            }
        }
        return worked;
    }

    private void handleEvents(WatchStream<T> events) throws IOException {
        for (var event = events.next(); event != null && !isCancelled(); event = events.next()) {
            switch (event) {
                case WatchStream.Upserted<T>(T object, ByteBuffer json) -> put(object, json, false);
                case WatchStream.Deleted<T>(T object) -> remove(transform.apply(object));
                case WatchStream.Bookmark<T> bookmark -> {
                    // A bookmark carries only a resourceVersion.
                }
            }
            lastSyncResourceVersion = event.revision();
        }
    }

    private void put(T object, ByteBuffer json, boolean listed) {
        Key key = Key.of(object);
        if (!filter.test(object)) {
            remove(key);
            return;
        }
        T before = indexer.get(key);
        if (before != null && Objects.equals(resourceVersion(before), resourceVersion(object))) {
            return;
        }
        Optional<Supplier<T>> deferred =
                listed ? storage.storeWithLazyTransform(object, json, indexer.size()) : Optional.empty();
        if (deferred.isPresent()) {
            object.getMetadata().setManagedFields(null); // indexes and listeners need no digest
        }
        T after = transform.apply(object);
        Supplier<T> stored = listed
                ? deferred.orElseGet(() -> storage.store(after, json, indexer.size()))
                : storage.storeChanged(after, json, indexer.size());
        if (indexer.putIf(after, stored, filter)) {
            Optional<String> unreadable = Unreadable.findMarker(after).map(Unreadable::message);
            if (unreadable.isPresent()
                    && (before == null
                            || !unreadable.equals(Unreadable.findMarker(before).map(Unreadable::message)))) {
                LOG.warn("{}", unreadable.get());
            }
            notifyListener(new ObjectChange<>(before, after));
        }
    }

    private void remove(Key key) {
        T last = indexer.get(key);
        if (last != null) {
            remove(last);
        }
    }

    /** @param last its last known state */
    private void remove(T last) {
        if (indexer.remove(Key.of(last))) {
            notifyListener(new ObjectChange<>(last, null));
        }
    }

    private static String resourceVersion(HasMetadata object) {
        return object.getMetadata().getResourceVersion();
    }

    private void notifyListener(ObjectChange<T> change) {
        try {
            listener.accept(change);
        } catch (RuntimeException e) {
            LOG.error("{}: failed to handle a watch event", path, e);
        }
    }
}
