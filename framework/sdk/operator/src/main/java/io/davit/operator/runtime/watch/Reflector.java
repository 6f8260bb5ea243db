package io.davit.operator.runtime.watch;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Listing;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.api.WatchStream;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps in memory what a path of the API server lists: it lists the objects once, and then watches them for as long as it is open.
 *
 * <p>A watch that ends goes on where it was. When the server no longer knows what happened since then, or the watch keeps failing, everything is
 * listed again, and what changed meanwhile is reported. An object that its class cannot hold is kept as a {@linkplain Unreadable placeholder}.
 */
public final class Reflector<T extends HasMetadata> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reflector.class);
    private static final int GONE = 410;
    private static final int TOO_MANY_REQUESTS = 429;

    /** After this many errors from the server in a row, the revision may be their cause. */
    private static final int FAILURES_BEFORE_RELIST = 2;

    /** The server ends a watch after one to two times this, so that the watches of many clients spread over its replicas. */
    private static final int SECONDS = 300;

    /** A watch that ends sooner, and without an event, counts as failed. */
    private static final Duration BRIEF = Duration.ofSeconds(1);

    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final int SHORTEST_PAUSE = 50;
    private static final int LONGEST_PAUSE = 30_000;

    private final ApiClient api;
    private final String path;
    private final Class<T> type;
    private final UnaryOperator<T> reduction;
    private final Consumer<Change<T>> listener;
    private final IndexedObjects<T> objects = new IndexedObjects<>();
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private @Nullable Thread thread;
    private volatile String revision = "";
    private volatile @Nullable String problem = "the cache has not synced yet";
    private volatile boolean closed;

    /** How many attempts in a row have failed. */
    private int failures;

    /**
     * @param path of all objects, which may have a query with selectors
     * @param type {@link io.fabric8.kubernetes.api.model.PartialObjectMetadata} for the metadata alone
     * @param reduction what is kept of an object
     * @param listener is told of each change, one after the other, after it has been stored
     */
    public Reflector(
            ApiClient api, String path, Class<T> type, UnaryOperator<T> reduction, Consumer<Change<T>> listener) {
        this.api = api;
        this.path = path;
        this.type = type;
        this.reduction = reduction;
        this.listener = listener;
    }

    /** Starts if it has not. Done when all objects that were there have been reported, and the watch is connected. */
    public synchronized CompletableFuture<Void> start() {
        if (thread == null) {
            thread = Thread.ofVirtual().name("watch " + path).start(this::run);
        }
        return started;
    }

    /** Returns when the server is told, if it is soon: a client that is closed then has no open watches. */
    @Override
    public synchronized void close() {
        closed = true;
        started.completeExceptionally(new IllegalStateException("closed"));
        if (thread != null) {
            thread.interrupt();
            try {
                thread.join(PATIENCE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Why the objects may be out of date; null while the watch is connected. */
    public @Nullable String problem() {
        return problem;
    }

    /** The {@code resourceVersion} up to which everything has been reported; empty before the first list. */
    String revision() {
        return revision;
    }

    /** Lists the objects, and returns whether the cache has the same versions. True before the start. */
    boolean matchesServer() {
        if (!started.isDone()) {
            return true;
        }
        List<T> listed = api.list(path, type, reduction).items();
        return listed.size() == objects.size()
                && listed.stream().allMatch(object -> {
                    T cached = objects.get(Key.of(object));
                    return cached != null && Objects.equals(version(cached), version(object));
                });
    }

    /** Every object. */
    public List<T> all() {
        return objects.all();
    }

    /** The object of this name, or null. */
    public @Nullable T get(Key key) {
        return objects.get(key);
    }

    List<T> find(String index, String indexKey) {
        return objects.find(index, indexKey);
    }

    int size() {
        return objects.size();
    }

    /** Adds an index, before the start. */
    void index(String name, Function<T, List<String>> keys) {
        objects.index(name, keys);
    }

    private void run() {
        long lost = System.nanoTime();
        while (!closed) {
            boolean resumes = !revision.isEmpty();
            try {
                // The first watch that ends early but without an error is taken up again at once.
                pause(problem == null ? failures - 1 : failures);
                api.awaitAnswer(lost);
                if (!resumes) {
                    list();
                }
                if (!watch()) {
                    failures++;
                }
            } catch (InterruptedException e) {
                return;
            } catch (IOException | RuntimeException e) {
                int code = e instanceof KubernetesClientException refused ? refused.getCode() : 0;
                if (code == 0) {
                    lost = System.nanoTime();
                }
                if (needsRelist(e, code)) {
                    revision = "";
                }
                Causes.outOfMemory(e).ifPresent(Causes::report);
                String reason = Causes.describe(e);
                // An old revision expires with each compaction and each change of a definition. That of a new list must
                // not.
                if (code != GONE || !resumes) {
                    failed(reason);
                }
                problem = reason;
            } catch (Error e) {
                // The handler may end the process. If it does not, the watch must go on.
                problem = "the watch failed with an error";
                revision = "";
                failures++;
                Causes.report(e);
            }
        }
    }

    private boolean needsRelist(Exception failure, int code) {
        return switch (failure) {
            case IOException _ -> false;
            case KubernetesClientException _ ->
                code == GONE || (code > 0 && code != TOO_MANY_REQUESTS && failures >= FAILURES_BEFORE_RELIST);
            default -> true;
        };
    }

    private void failed(String reason) {
        failures++;
        // A single failure is nothing to report: connections end.
        if (!closed && (failures == 2 || (failures > 2 && !reason.equals(problem)))) {
            LOG.warn("Failed to watch {}, retrying: {}", path, reason);
        }
    }

    /** Pauses grow, and differ from watch to watch so that they don't all come at once. */
    private static void pause(int failures) throws InterruptedException {
        if (failures > 0) {
            int most = Math.min(LONGEST_PAUSE, SHORTEST_PAUSE << Math.min(failures, 10));
            Thread.sleep(ThreadLocalRandom.current().nextInt(most / 2, most));
        }
    }

    private void list() {
        Listing<T> listing = api.list(path, type, reduction);
        Set<Key> present = new HashSet<>();
        listing.items().forEach(object -> {
            present.add(Key.of(object));
            put(object);
        });
        objects.all().stream()
                .filter(object -> !present.contains(Key.of(object)))
                .forEach(this::remove);
        revision = listing.revision();
    }

    /** Watches until the server ends it. Returns whether the watch has worked; however it ends, earlier failures then no longer count. */
    private boolean watch() throws IOException {
        Duration time = Duration.ofSeconds(SECONDS + ThreadLocalRandom.current().nextInt(SECONDS));
        String from = revision;
        boolean worked;
        try (WatchStream<T> events = api.watch(path, type, from, time)) {
            long connected = System.nanoTime();
            problem = null;
            started.complete(null);
            try {
                follow(events);
            } finally {
                worked = !revision.equals(from) || System.nanoTime() - connected > BRIEF.toNanos();
                if (worked) {
                    failures = 0;
                }
            }
        }
        return worked;
    }

    private void follow(WatchStream<T> events) throws IOException {
        for (var event = events.next(); event != null; event = events.next()) {
            switch (event) {
                case WatchStream.Present<T>(T object) -> put(reduction.apply(object));
                case WatchStream.Gone<T>(T object) -> remove(reduction.apply(object));
                case WatchStream.Bookmark<T> bookmark -> {
                    // Its revision is all that it brings.
                }
            }
            revision = event.revision();
        }
    }

    private void put(T after) {
        T before = objects.get(Key.of(after));
        if (before == null || !Objects.equals(version(before), version(after))) {
            objects.put(after);
            Optional<String> unreadable = Unreadable.of(after).map(Unreadable::message);
            if (unreadable.isPresent()
                    && (before == null
                            || !unreadable.equals(Unreadable.of(before).map(Unreadable::message)))) {
                LOG.warn("{}", unreadable.get());
            }
            tell(new Change<>(before, after));
        }
    }

    /** @param last its last known state */
    private void remove(T last) {
        if (objects.remove(Key.of(last))) {
            tell(new Change<>(last, null));
        }
    }

    private static String version(HasMetadata object) {
        return object.getMetadata().getResourceVersion();
    }

    private void tell(Change<T> change) {
        try {
            listener.accept(change);
        } catch (RuntimeException e) {
            LOG.error("{}: failed to handle a watch event", path, e);
        }
    }
}
