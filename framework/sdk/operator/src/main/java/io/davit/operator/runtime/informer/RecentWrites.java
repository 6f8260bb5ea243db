package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a controller's own writes until the watch reports them, which gives its cache read-your-writes consistency.
 *
 * <p>A write is pending until the watch reaches its {@code resourceVersion}, and a deletion until the watch reports it.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions">Resource versions</a>
 */
final class RecentWrites<T extends HasMetadata> {

    private final Indexer<T> written = new Indexer<>();
    private final Map<Key, String> deleted = new ConcurrentHashMap<>();
    private final Map<Key, Long> last = new ConcurrentHashMap<>();
    private final Map<Key, Queue<ObjectChange<T>>> underway = new ConcurrentHashMap<>();
    private final ToLongFunction<Key> reported;

    /**
     * @param reported returns the last {@code resourceVersion} seen by the watch that covers a key
     */
    RecentWrites(ToLongFunction<Key> reported) {
        this.reported = reported;
    }

    /** Adds an index for {@link #pending(String, String)}, before anything is written. */
    void index(String name, Function<T, List<String>> keys) {
        written.index(name, keys);
    }

    /** Marks a write as in flight. Watch events for the object are held until the response arrives. */
    void begin(Key key) {
        underway.put(key, new ConcurrentLinkedQueue<>());
    }

    /** Ends a write and returns the events that were held. */
    Collection<ObjectChange<T>> end(Key key) {
        Queue<ObjectChange<T>> held = underway.remove(key);
        return held == null ? List.of() : held;
    }

    /** Holds the event if a write to its object is in flight. */
    boolean holds(ObjectChange<T> change) {
        boolean[] held = {false};
        underway.computeIfPresent(Key.of(change.object()), (key, changes) -> {
            held[0] = changes.add(change);
            return changes;
        });
        return held[0];
    }

    void wrote(T object) {
        Key key = Key.of(object);
        deleted.remove(key);
        last.put(key, revision(object));
        written.put(object);
        // If the watch overtook the response, no event will remove the record, because the object may be deleted.
        if (!underway.containsKey(key) && reported.applyAsLong(key) >= revision(object)) {
            last.remove(key, revision(object));
            written.removeIf(key, mine -> revision(mine) == revision(object));
        }
    }

    void deleted(HasMetadata object) {
        Key key = Key.of(object);
        written.removeIf(key, any -> true);
        deleted.put(key, object.getMetadata().getUid());
    }

    /** Discards everything about an object whose events will no longer be reported. */
    void forget(Key key) {
        written.remove(key);
        deleted.remove(key);
        last.remove(key);
    }

    /** Returns whether no write or deletion is recorded. */
    boolean isEmpty() {
        return last.isEmpty() && deleted.isEmpty() && written.size() == 0;
    }

    /** Cancels the record of a deletion that did not happen. */
    void notDeleted(HasMetadata object) {
        deleted.remove(Key.of(object));
    }

    /** Records a watch event and returns whether it is already known: the controller's own write, or an older state. */
    boolean isKnown(ObjectChange<T> change) {
        T object = change.object();
        Key key = Key.of(object);
        long revision = revision(object);
        written.removeIf(key, mine -> revision(mine) <= revision);
        if (change.after() == null) {
            last.remove(key);
            return object.getMetadata().getUid().equals(deleted.remove(key));
        }
        if (object.getMetadata().getDeletionTimestamp() != null) {
            deleted.remove(key);
        }
        Long mine = last.get(key);
        if (mine != null && revision >= mine) {
            last.remove(key, mine);
        }
        return mine != null && revision <= mine;
    }

    /** Returns the newer of the pending write and the cached object. */
    Optional<T> newest(Key key, @Nullable T observed) {
        T mine = pending(key);
        if (mine != null && (observed == null || revision(mine) > revision(observed))) {
            return Optional.of(mine);
        }
        boolean gone = observed != null
                && observed.getMetadata().getDeletionTimestamp() == null
                && observed.getMetadata().getUid().equals(deleted.get(key));
        return gone ? Optional.empty() : Optional.ofNullable(observed);
    }

    /** Returns the written objects that the watch has not reported yet. */
    Stream<T> pending() {
        return written.keys().stream().flatMap(key -> Stream.ofNullable(pending(key)));
    }

    /** Returns the pending objects with the given index key. */
    Stream<T> pending(String index, String indexKey) {
        return written.keys(index, indexKey).stream().flatMap(key -> Stream.ofNullable(pending(key)));
    }

    private @Nullable T pending(Key key) {
        T mine = written.get(key);
        if (mine != null && reported.applyAsLong(key) >= revision(mine)) {
            written.removeIf(key, present -> revision(present) == revision(mine));
            return null;
        }
        return mine;
    }

    static long revision(HasMetadata object) {
        return revision(object.getMetadata().getResourceVersion());
    }

    static long revision(@Nullable String resourceVersion) {
        if (resourceVersion == null || resourceVersion.isEmpty()) {
            return 0;
        }
        try {
            return Long.parseLong(resourceVersion);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
