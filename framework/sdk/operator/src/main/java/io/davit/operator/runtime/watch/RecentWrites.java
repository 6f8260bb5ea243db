package io.davit.operator.runtime.watch;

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
 * Own writes that the watch has not reported yet.
 *
 * <p>A written object counts until the watch has come to its {@code resourceVersion}; a deleted one until the watch reports its deletion.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions">Resource versions</a>
 */
final class RecentWrites<T extends HasMetadata> {

    private final IndexedObjects<T> written = new IndexedObjects<>();
    private final Map<Key, String> deleted = new ConcurrentHashMap<>();
    private final Map<Key, Long> last = new ConcurrentHashMap<>();
    private final Map<Key, Queue<Change<T>>> underway = new ConcurrentHashMap<>();
    private final ToLongFunction<Key> reported;

    /** @param reported the {@code resourceVersion} that the watch has come to, for an object with this key */
    RecentWrites(ToLongFunction<Key> reported) {
        this.reported = reported;
    }

    /** Adds an index for {@link #pending(String, String)}, before anything is written. */
    void index(String name, Function<T, List<String>> keys) {
        written.index(name, keys);
    }

    /** A write of this object is on its way: what the watch reports of it waits for the answer. */
    void begin(Key key) {
        underway.put(key, new ConcurrentLinkedQueue<>());
    }

    /** The write is over. Returns what the watch reported meanwhile. */
    Collection<Change<T>> end(Key key) {
        Queue<Change<T>> held = underway.remove(key);
        return held == null ? List.of() : held;
    }

    /** Keeps the change if a write of its object is on its way. */
    boolean holds(Change<T> change) {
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
    }

    void deleted(HasMetadata object) {
        Key key = Key.of(object);
        written.removeIf(key, any -> true);
        deleted.put(key, object.getMetadata().getUid());
    }

    /** The object was not deleted after all. */
    void notDeleted(HasMetadata object) {
        deleted.remove(Key.of(object));
    }

    /** Takes note of what the watch reports, and tells whether it is known here already: an own write, or what was there before it. */
    boolean isKnown(Change<T> change) {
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

    /** The newest state: what was written here, or what the watch reported. */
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

    /** Everything written that the watch has not reported. */
    Stream<T> pending() {
        return written.keys().stream().flatMap(key -> Stream.ofNullable(pending(key)));
    }

    /** Of these, what an index has under a key. */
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
