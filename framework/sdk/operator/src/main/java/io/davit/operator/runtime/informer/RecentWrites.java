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
 * <p>A write is unobserved until the watch reaches its {@code resourceVersion}, and a deletion until the watch reports it.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions">Resource versions</a>
 */
final class RecentWrites<T extends HasMetadata> {

    private final Indexer<T> writtenObjects = new Indexer<>();
    private final Map<Key, String> deletedUids = new ConcurrentHashMap<>();
    private final Map<Key, Long> lastWrittenVersions = new ConcurrentHashMap<>();
    private final Map<Key, Queue<ObjectChange<T>>> deferredChanges = new ConcurrentHashMap<>();
    private final ToLongFunction<Key> observedResourceVersion;

    /**
     * @param observedResourceVersion returns the last {@code resourceVersion} seen by the watch that covers a key
     */
    RecentWrites(ToLongFunction<Key> observedResourceVersion) {
        this.observedResourceVersion = observedResourceVersion;
    }

    /** Adds an index for {@link #unobservedWrites(String, String)}, before anything is written. */
    void addIndex(String name, Function<T, List<String>> keys) {
        writtenObjects.addIndex(name, keys);
    }

    /** Marks a write as in flight. Watch events for the object are deferred until the response arrives. */
    void beginWrite(Key key) {
        deferredChanges.put(key, new ConcurrentLinkedQueue<>());
    }

    /** Ends a write and returns the events that were deferred. */
    Collection<ObjectChange<T>> endWrite(Key key) {
        Queue<ObjectChange<T>> deferred = deferredChanges.remove(key);
        return deferred == null ? List.of() : deferred;
    }

    /** Defers the event if a write to its object is in flight. */
    boolean deferIfWriteInFlight(ObjectChange<T> change) {
        boolean[] deferred = {false};
        deferredChanges.computeIfPresent(Key.of(change.object()), (key, changes) -> {
            deferred[0] = changes.add(change);
            return changes;
        });
        return deferred[0];
    }

    void recordWrite(T object) {
        Key key = Key.of(object);
        deletedUids.remove(key);
        lastWrittenVersions.put(key, parseResourceVersion(object));
        writtenObjects.put(object);
        // If the watch overtook the response, no event will remove the record, because the object may be deleted.
        if (!deferredChanges.containsKey(key)
                && observedResourceVersion.applyAsLong(key) >= parseResourceVersion(object)) {
            lastWrittenVersions.remove(key, parseResourceVersion(object));
            writtenObjects.removeIf(key, ownWrite -> parseResourceVersion(ownWrite) == parseResourceVersion(object));
        }
    }

    void recordDelete(HasMetadata object) {
        Key key = Key.of(object);
        writtenObjects.removeIf(key, any -> true);
        deletedUids.put(key, object.getMetadata().getUid());
    }

    /** Discards everything about an object whose events will no longer be reported. */
    void forget(Key key) {
        writtenObjects.remove(key);
        deletedUids.remove(key);
        lastWrittenVersions.remove(key);
    }

    /** Returns whether no write or deletion is recorded. */
    boolean isEmpty() {
        return lastWrittenVersions.isEmpty() && deletedUids.isEmpty() && writtenObjects.size() == 0;
    }

    /** Cancels the record of a deletion that did not happen. */
    void undoRecordedDelete(HasMetadata object) {
        deletedUids.remove(Key.of(object));
    }

    /** Records a watch event and returns whether it is already known: the controller's own write, or an older state. */
    boolean isAlreadyObserved(ObjectChange<T> change) {
        T object = change.object();
        Key key = Key.of(object);
        long resourceVersion = parseResourceVersion(object);
        writtenObjects.removeIf(key, ownWrite -> parseResourceVersion(ownWrite) <= resourceVersion);
        if (change.after() == null) {
            lastWrittenVersions.remove(key);
            return object.getMetadata().getUid().equals(deletedUids.remove(key));
        }
        if (object.getMetadata().getDeletionTimestamp() != null) {
            deletedUids.remove(key);
        }
        Long writtenVersion = lastWrittenVersions.get(key);
        if (writtenVersion != null && resourceVersion >= writtenVersion) {
            lastWrittenVersions.remove(key, writtenVersion);
        }
        return writtenVersion != null && resourceVersion <= writtenVersion;
    }

    /** Returns the newer of the unobserved write and the cached object. */
    Optional<T> getLatest(Key key, @Nullable T observed) {
        T ownWrite = unobservedWrite(key);
        if (ownWrite != null && (observed == null || parseResourceVersion(ownWrite) > parseResourceVersion(observed))) {
            return Optional.of(ownWrite);
        }
        boolean isDeleted = observed != null
                && observed.getMetadata().getDeletionTimestamp() == null
                && observed.getMetadata().getUid().equals(deletedUids.get(key));
        return isDeleted ? Optional.empty() : Optional.ofNullable(observed);
    }

    /** Returns the written objects that the watch has not reported yet. */
    Stream<T> unobservedWrites() {
        return writtenObjects.keys().stream().flatMap(key -> Stream.ofNullable(unobservedWrite(key)));
    }

    /** Returns the unobserved writes with the given index key. */
    Stream<T> unobservedWrites(String index, String indexKey) {
        return writtenObjects.keys(index, indexKey).stream().flatMap(key -> Stream.ofNullable(unobservedWrite(key)));
    }

    private @Nullable T unobservedWrite(Key key) {
        T ownWrite = writtenObjects.get(key);
        if (ownWrite != null && observedResourceVersion.applyAsLong(key) >= parseResourceVersion(ownWrite)) {
            writtenObjects.removeIf(key, existing -> parseResourceVersion(existing) == parseResourceVersion(ownWrite));
            return null;
        }
        return ownWrite;
    }

    static long parseResourceVersion(HasMetadata object) {
        return parseResourceVersion(object.getMetadata().getResourceVersion());
    }

    static long parseResourceVersion(@Nullable String resourceVersion) {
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
