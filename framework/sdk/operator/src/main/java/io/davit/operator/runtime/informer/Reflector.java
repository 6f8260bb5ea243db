package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Informer;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.api.WatchStream;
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
import java.util.concurrent.ThreadLocalRandom;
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
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int GONE = 410;
    private static final int TOO_MANY_REQUESTS = 429;

    /**
     * After this many consecutive server errors, the reflector relists, because the resource version may be their
     * cause.
     */
    private static final int FAILURES_BEFORE_RELIST = 2;

    /** The watch timeout is between one and two times this, to spread clients across API server replicas. */
    private static final int WATCH_TIMEOUT_SECONDS = 300;

    /** A watch that ends sooner, and without an event, counts as failed. */
    private static final Duration MIN_WATCH_DURATION = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final int MIN_BACKOFF_MILLIS = 50;
    private static final int MAX_BACKOFF_MILLIS = 30_000;

    private final ApiClient api;
    private final String path;
    private final Class<T> type;
    private final Predicate<T> filter;
    private final UnaryOperator<T> transform;
    private final Storage<T> storage;
    private final Consumer<ObjectChange<T>> listener;
    private final Indexer<T> objects = new Indexer<>();
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private volatile Consumer<Predicate<T>> listListener = missing -> {};
    private volatile @Nullable Thread thread;
    private volatile String revision = "";
    private volatile @Nullable String problem = "the cache has not synced yet";
    private volatile boolean closed;
    private volatile boolean streamsLists;
    private volatile boolean forbidden;
    private volatile @Nullable Runnable accessListener;

    /** The number of consecutive failed attempts. */
    private int consecutiveFailures;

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

    /** @param filter selects the objects to cache. After its result changes, call {@link #evict} or {@link #relist}. */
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
        this.path = path;
        this.type = type;
        this.transform = transform;
        this.listener = listener;
    }

    /** Reads lists one object at a time instead of one page at a time, and returns this reflector. */
    public Reflector<T> withStreamingLists() {
        streamsLists = true;
        return this;
    }

    @Override
    public synchronized CompletableFuture<Void> start() {
        if (thread == null) {
            replaceThread(started);
        }
        return started;
    }

    /**
     * Cancels the watch and starts again with a new list. The future completes when that list has been delivered, and
     * never if this method is called again before.
     */
    synchronized CompletableFuture<Void> relist() {
        if (thread == null) {
            return CompletableFuture.completedFuture(null); // it lists when it starts
        }
        CompletableFuture<Void> synced = new CompletableFuture<>();
        replaceThread(synced);
        return synced;
    }

    /** Removes the objects that the filter no longer selects, and passes them to the action instead of the listener. */
    void evict(Consumer<T> action) {
        for (Key key : objects.keys()) {
            T object = objects.get(key);
            if (object != null && !filter.test(object) && objects.removeIf(key, filter.negate())) {
                action.accept(object);
            }
        }
    }

    private void replaceThread(CompletableFuture<Void> synced) {
        Thread previous = thread;
        // The response stream blocks inside a monitor, which would pin a virtual thread before Java 24 (JEP 491).
        Thread.Builder builder =
                Runtime.version().feature() < 24 ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
        Thread next = builder.name("watch " + path).unstarted(() -> runAfter(previous, synced));
        thread = next;
        next.start();
    }

    private void runAfter(@Nullable Thread previous, CompletableFuture<Void> synced) {
        try {
            if (previous != null) {
                previous.interrupt();
                previous.join();
            }
            revision = "";
            run(synced);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isCancelled() {
        return closed || !Thread.currentThread().equals(thread);
    }

    /** Waits briefly for the watch to be cancelled, so that the client has no open watches when it is closed. */
    @Override
    public synchronized void close() {
        closed = true;
        started.completeExceptionally(new IllegalStateException("closed"));
        Thread running = thread;
        if (running != null) {
            running.interrupt();
            try {
                running.join(TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public @Nullable String problem() {
        return problem;
    }

    /** The {@code resourceVersion} up to which everything has been reported; empty before the first list. */
    String revision() {
        return revision;
    }

    /**
     * Lists the objects, and returns whether the cache has the same versions. Returns true if the reflector has not
     * started.
     */
    boolean matchesServer() {
        if (!started.isDone() || forbidden) {
            return true;
        }
        List<T> listed =
                api.list(path, type, transform).items().stream().filter(filter).toList();
        return listed.size() == objects.size()
                && listed.stream().allMatch(object -> {
                    T cached = objects.get(Key.of(object));
                    return cached != null && Objects.equals(resourceVersion(cached), resourceVersion(object));
                });
    }

    @Override
    public List<T> all() {
        return objects.list();
    }

    @Override
    public @Nullable T get(Key key) {
        return objects.get(key);
    }

    List<T> find(String index, String indexKey) {
        return objects.find(index, indexKey);
    }

    List<Key> keys() {
        return objects.keys();
    }

    List<String> indexKeys(String index) {
        return objects.indexKeys(index);
    }

    int size() {
        return objects.size();
    }

    /** Adds an index. Must be called before the reflector starts. */
    void addIndex(String name, Function<T, List<String>> keys) {
        objects.addIndex(name, keys);
    }

    /**
     * Sets the listener that is called after each list, before {@link #revision} advances. Its argument tests whether an
     * object is old enough to be in that list, but is not.
     */
    void onList(Consumer<Predicate<T>> listener) {
        listListener = listener;
    }

    /**
     * Lets {@link #start} and {@link #relist} complete when the API server denies access. The reflector keeps retrying.
     *
     * @param onRestored called when the cache has synced after that
     */
    void tolerateForbidden(Runnable onRestored) {
        accessListener = onRestored;
    }

    /** Returns whether a denial was {@linkplain #tolerateForbidden tolerated}, and the cache has not synced since. */
    boolean isForbidden() {
        return forbidden;
    }

    private void run(CompletableFuture<Void> synced) {
        long lost = System.nanoTime();
        if (forbidden) {
            consecutiveFailures = 0; // a relist must not wait for the backoff
        }
        while (!isCancelled()) {
            boolean resumes = !revision.isEmpty();
            try {
                // The first watch that ends early without an error is resumed immediately.
                sleepBeforeRetry(problem == null ? consecutiveFailures - 1 : consecutiveFailures);
                api.awaitAnswer(lost);
                if (!resumes) {
                    list();
                }
                if (!watch(synced)) {
                    consecutiveFailures++;
                }
            } catch (InterruptedException e) {
                return;
            } catch (IOException | RuntimeException e) {
                if (!Thread.currentThread().equals(thread)) {
                    return; // interrupted for a relist
                }
                int code = e instanceof KubernetesClientException rejection ? rejection.getCode() : 0;
                if (code == 0) {
                    lost = System.nanoTime();
                }
                if (code == NOT_FOUND && synced != started) {
                    synced.complete(null); // a kind whose CRD was removed has no objects to wait for
                }
                if (needsRelist(e, code)) {
                    revision = "";
                }
                Causes.findOutOfMemoryError(e).ifPresent(Causes::reportUncaught);
                String reason = Causes.describe(e);
                // An old resourceVersion expires with each compaction and CRD change, but that of a fresh list must
                // not.
                if (code != GONE || !resumes) {
                    recordFailure(reason);
                }
                problem = reason;
                if (code == FORBIDDEN && accessListener != null) {
                    forbidden = true;
                    revision = "";
                    started.complete(null);
                    synced.complete(null);
                }
            } catch (Error e) {
                // The handler may end the process. If it does not, the watch must go on.
                problem = "the watch failed with an error";
                revision = "";
                consecutiveFailures++;
                Causes.reportUncaught(e);
            }
        }
    }

    private boolean needsRelist(Exception failure, int code) {
        return switch (failure) {
            case IOException ignored -> false;
            case KubernetesClientException ignored ->
                code == GONE
                        || (code > 0 && code != TOO_MANY_REQUESTS && consecutiveFailures >= FAILURES_BEFORE_RELIST);
            default -> true;
        };
    }

    private void recordFailure(String reason) {
        consecutiveFailures++;
        // A single failure is not logged, because dropped connections are normal.
        if (!closed && (consecutiveFailures == 2 || (consecutiveFailures > 2 && !reason.equals(problem)))) {
            LOG.warn("Failed to watch {}, retrying: {}", path, reason);
        }
    }

    /** Backs off exponentially, with jitter so that watches do not reconnect at the same time. */
    private static void sleepBeforeRetry(int failures) throws InterruptedException {
        if (failures > 0) {
            int max = Math.min(MAX_BACKOFF_MILLIS, MIN_BACKOFF_MILLIS << Math.min(failures, 10));
            Thread.sleep(ThreadLocalRandom.current().nextInt(max / 2, max));
        }
    }

    private void list() throws IOException {
        Set<Key> absent = new HashSet<>(objects.keys());
        BiConsumer<T, ByteBuffer> action = (object, json) -> {
            absent.remove(Key.of(object));
            put(object, json, true);
        };
        String listed = streamsLists
                ? api.stream(path, type, action)
                : api.forEach(path, type, storage.firstPageSize(), action);
        absent.forEach(this::remove);
        listListener.accept(object -> RecentWrites.revision(object) <= RecentWrites.revision(listed)
                && filter.test(object)
                && objects.get(Key.of(object)) == null);
        revision = listed;
    }

    /**
     * Watches until the server closes the stream, and returns whether the watch worked. If it did, the failure count is
     * reset however it ends.
     */
    private boolean watch(CompletableFuture<Void> synced) throws IOException {
        Duration time = Duration.ofSeconds(
                WATCH_TIMEOUT_SECONDS + ThreadLocalRandom.current().nextInt(WATCH_TIMEOUT_SECONDS));
        String from = revision;
        boolean worked;
        try (WatchStream<T> events = api.watch(path, type, from, time)) {
            long connected = System.nanoTime();
            problem = null;
            if (forbidden) {
                forbidden = false;
                LOG.info("Access to {} is restored", path);
                Objects.requireNonNull(accessListener).run();
            }
            started.complete(null);
            synced.complete(null);
            try {
                handleEvents(events);
            } finally {
                worked = !revision.equals(from) || System.nanoTime() - connected > MIN_WATCH_DURATION.toNanos();
                if (worked) {
                    consecutiveFailures = 0;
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
            revision = event.revision();
        }
    }

    private void put(T read, ByteBuffer json, boolean listed) {
        Key key = Key.of(read);
        if (!filter.test(read)) {
            remove(key);
            return;
        }
        T before = objects.get(key);
        if (before != null && Objects.equals(resourceVersion(before), resourceVersion(read))) {
            return;
        }
        Optional<Supplier<T>> deferred = listed ? storage.storeDeferred(read, json, objects.size()) : Optional.empty();
        if (deferred.isPresent()) {
            read.getMetadata().setManagedFields(null); // indexes and listeners need no digest
        }
        T after = transform.apply(read);
        if (objects.putIf(after, deferred.orElseGet(() -> storage.store(after, json, objects.size())), filter)) {
            Optional<String> unreadable = Unreadable.of(after).map(Unreadable::message);
            if (unreadable.isPresent()
                    && (before == null
                            || !unreadable.equals(Unreadable.of(before).map(Unreadable::message)))) {
                LOG.warn("{}", unreadable.get());
            }
            notifyListener(new ObjectChange<>(before, after));
        }
    }

    private void remove(Key key) {
        T last = objects.get(key);
        if (last != null) {
            remove(last);
        }
    }

    /** @param last its last known state */
    private void remove(T last) {
        if (objects.remove(Key.of(last))) {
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
