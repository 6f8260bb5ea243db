package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Watches the metadata of a kind, and reads an object in full only when a resource references it. The object is kept
 * until its {@code resourceVersion} changes or no resource references it.
 */
final class OnDemandCache<T extends HasMetadata> implements RelatedCache<T> {

    private final ApiClient api;
    private final WatchScope<T> scope;
    private final InformerCache<PartialObjectMetadata> metadataCache;
    private final Map<Key, Entry> entriesByKey = new HashMap<>();
    private final Map<Key, List<Entry>> referencedEntriesByResource = new HashMap<>();

    OnDemandCache(ApiClient api, WatchScope<T> scope, InformerCache<PartialObjectMetadata> metadataCache) {
        this.api = api;
        this.scope = scope;
        this.metadataCache = metadataCache;
    }

    @Override
    public InformerCache<?> informerCache() {
        return metadataCache;
    }

    @Override
    public Map<Key, T> getByNames(Key resource, Collection<Key> objects) {
        return fetchReferenced(
                resource,
                objects.stream().flatMap(key -> metadataCache.get(key).stream()).toList());
    }

    @Override
    public List<T> listByLabels(Key resource, @Nullable String namespace, Map<String, String> labels) {
        return fetchReferenced(resource, metadataCache.labelled(namespace, labels)).values().stream()
                .filter(object -> labelsOf(object).entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    @Override
    public void releaseReferences(Key resource) {
        updateReferences(resource, List.of());
    }

    /** An object may be newer than its metadata, and then no longer match. The watch will report that change. */
    private Map<Key, T> fetchReferenced(Key resource, List<PartialObjectMetadata> watchedMetadata) {
        List<Entry> referenced = updateReferences(resource, watchedMetadata);
        Map<Key, T> found = new LinkedHashMap<>();
        for (int i = 0; i < watchedMetadata.size(); i++) {
            Entry entry = referenced.get(i);
            entry.getOrFetch(watchedMetadata.get(i).getMetadata().getResourceVersion())
                    .ifPresent(object -> found.put(entry.key, object));
        }
        return found;
    }

    private synchronized List<Entry> updateReferences(Key resource, List<PartialObjectMetadata> objects) {
        List<Entry> currentEntries = objects.stream()
                .map(object -> entriesByKey.computeIfAbsent(Key.of(object), Entry::new))
                .toList();
        currentEntries.forEach(entry -> entry.referenceCount++);
        List<Entry> before = currentEntries.isEmpty()
                ? referencedEntriesByResource.remove(resource)
                : referencedEntriesByResource.put(resource, currentEntries);
        for (Entry entry : Objects.requireNonNullElse(before, List.<Entry>of())) {
            if (--entry.referenceCount == 0) {
                entriesByKey.remove(entry.key);
            }
        }
        return currentEntries;
    }

    private static Map<String, String> labelsOf(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
    }

    private final class Entry {

        private final Key key;

        /** Guarded by the cache. */
        private int referenceCount;

        /** The version that the watch had reported when the object was read. */
        private @Nullable String fetchedAtResourceVersion;

        private @Nullable T object;

        /** Held during I/O, where a monitor would pin a virtual thread on Java 21. */
        private final Lock lock = new ReentrantLock();

        Entry(Key key) {
            this.key = key;
        }

        /** Concurrent reconciliations share one request. It is a list, for which the operator already has the permission. */
        Optional<T> getOrFetch(String watchedVersion) {
            lock.lock();
            try {
                if (object == null
                        || !(watchedVersion.equals(fetchedAtResourceVersion)
                                || watchedVersion.equals(object.getMetadata().getResourceVersion()))) {
                    object = api.list(scope.listPath(key), scope.kind().type()).items().stream()
                            .findFirst()
                            .map(found -> api.observed(found, scope.fieldManager()))
                            .orElse(null);
                    fetchedAtResourceVersion = watchedVersion;
                }
                return Optional.ofNullable(object);
            } finally {
                lock.unlock();
            }
        }
    }
}
