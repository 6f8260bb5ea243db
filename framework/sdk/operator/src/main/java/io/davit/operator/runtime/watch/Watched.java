package io.davit.operator.runtime.watch;

import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All objects of one {@link Scope}, kept in memory without their managed fields, as one operator or controller sees them: its own writes are no
 * news to it. Objects are shared: nobody may change them. An object that its class cannot hold is there as a {@linkplain Unreadable placeholder}.
 */
public final class Watched<T extends HasMetadata> {

    /** By namespace, then by name: the order in which methods are given objects. */
    public static final Comparator<HasMetadata> BY_NAME = Comparator.comparing((HasMetadata object) ->
                    Objects.toString(object.getMetadata().getNamespace(), ""))
            .thenComparing(object -> object.getMetadata().getName());

    private static final String LABEL = "label";

    private final Feed<T> feed;
    private final Map<String, Function<T, List<String>>> indexes = new ConcurrentHashMap<>();
    private final RecentWrites<T> recent;
    private final List<Consumer<Change<T>>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean rejectsUnreadable;

    Watched(Feed<T> feed) {
        this.feed = feed;
        this.recent = new RecentWrites<>(feed::revision);
        feed.onChange(this::report);
    }

    public Scope<T> scope() {
        return feed.scope();
    }

    /** Calls the listener for each change from now on that was not written through this object. */
    public void onChange(Consumer<Change<T>> listener) {
        listeners.add(listener);
    }

    /**
     * Adds an index, before the watch has started.
     *
     * @param keys under which an object is found
     */
    void index(String name, Function<T, List<String>> keys) {
        indexes.putIfAbsent(name, keys);
        recent.index(name, keys);
        feed.index(name, keys);
    }

    /** Makes {@link #get} throw for an {@link Unreadable} object, for callers that do not check for placeholders. */
    public void rejectUnreadable() {
        rejectsUnreadable = true;
    }

    public Optional<T> get(Key key) {
        Optional<T> found = newest(key);
        return rejectsUnreadable ? found.map(Unreadable::requireReadable) : found;
    }

    private Optional<T> newest(Key key) {
        return recent.newest(key, feed.get(key));
    }

    /** The objects that an index has under a key, sorted by namespace and name. */
    public List<T> find(String index, String indexKey) {
        Map<Key, T> found = new HashMap<>();
        feed.find(index, indexKey, object -> found.put(Key.of(object), object));
        recent.pending(index, indexKey).forEach(object -> found.put(Key.of(object), object));
        if (found.isEmpty()) {
            return List.of();
        }
        return found.entrySet().stream()
                .flatMap(each -> recent.newest(each.getKey(), each.getValue()).stream())
                .filter(object -> matches(index, indexKey, object))
                .sorted(BY_NAME)
                .toList();
    }

    /** The objects that have these labels, in the namespace, or in all if it is null; sorted by namespace and name. */
    public List<T> labelled(@Nullable String namespace, Map<String, String> labels) {
        Optional<String> narrowest = labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .max(Comparator.naturalOrder());
        List<T> candidates = narrowest.isPresent() ? find(LABEL, narrowest.get()) : all();
        return candidates.stream()
                .filter(object -> namespace == null
                        || namespace.equals(object.getMetadata().getNamespace()))
                .filter(object -> labelsOf(object).entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    /** Every object, sorted by namespace and name. */
    public List<T> all() {
        return Stream.concat(feed.all(), recent.pending())
                .map(Key::of)
                .distinct()
                .flatMap(key -> newest(key).stream())
                .sorted(BY_NAME)
                .toList();
    }

    /** Writes an object. From then on it is found as the server answered, and the watch's report of it is no news. */
    public T write(Key key, Supplier<T> request) {
        recent.begin(key);
        try {
            T answer = request.get();
            recent.wrote(answer);
            return answer;
        } finally {
            recent.end(key).forEach(this::tell);
        }
    }

    /** Takes note of an own write that did not go through {@link #write}. From then on the object is found as the server answered. */
    public void wrote(T object) {
        recent.wrote(object);
    }

    /** Deletes an object. From then on it is not found, and the watch's report of it is no news. */
    public void delete(HasMetadata object, Runnable request) {
        recent.deleted(object);
        try {
            request.run();
        } catch (RuntimeException e) {
            recent.notDeleted(object);
            throw e;
        }
    }

    /** Whether every own write has been reported by the watch. */
    public boolean isCaughtUp() {
        return recent.pending().findAny().isEmpty();
    }

    /** Whether the watch is connected and has delivered the objects that were there when it began. */
    public boolean isHealthy() {
        return problem().isEmpty();
    }

    /** Why objects may be out of date. */
    Optional<String> problem() {
        return feed.problem();
    }

    public int size() {
        return feed.size();
    }

    CompletableFuture<Void> start() {
        return feed.start();
    }

    /** All objects that have a label, whatever its value, can be found by {@link #labelled}. */
    void indexLabels() {
        index(
                LABEL,
                object -> labelsOf(object).entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .toList());
    }

    private boolean matches(String index, String indexKey, T object) {
        Function<T, List<String>> keys = indexes.get(index);
        return keys != null && PerObject.keys(keys, object).contains(indexKey);
    }

    private static Map<String, String> labelsOf(HasMetadata object) {
        return object.getMetadata().getLabels() == null
                ? Map.of()
                : object.getMetadata().getLabels();
    }

    private void report(Change<T> change) {
        if (!recent.holds(change)) {
            tell(change);
        }
    }

    private void tell(Change<T> change) {
        if (!recent.isKnown(change)) {
            PerObject.tell(listeners, change);
        }
    }
}
