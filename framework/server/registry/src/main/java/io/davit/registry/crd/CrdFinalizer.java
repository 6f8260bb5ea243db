package io.davit.registry.crd;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.registry.crd.ServedCrds.ServedCrd;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CacheWatcher;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.WriteOptions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Deletes the custom resources of a terminating CRD. Not thread-safe. */
final class CrdFinalizer {

    private final Deleter deleter;
    private final ServedCrds servedCrds;
    private final Runnable requeue;
    private final List<CacheWatcher> watchers = new ArrayList<>();

    /**
     * @param requeue called when a custom resource changes or is deleted
     */
    CrdFinalizer(Deleter deleter, ServedCrds servedCrds, Runnable requeue) {
        this.deleter = deleter;
        this.servedCrds = servedCrds;
        this.requeue = requeue;
    }

    /** Stops the watch that {@link #deleteAllAndGetErrors} started. */
    void closeWatchers() {
        watchers.forEach(CacheWatcher::close);
        watchers.clear();
    }

    /**
     * Deletes all objects in their stored version, so that a broken conversion webhook cannot prevent it. Returns the errors as text; empty
     * when there were none.
     */
    String deleteAllAndGetErrors(ServedCrd servedCrd, StoredResource storedResource) {
        WatchCache cache = storedResource.cache();
        watchers.add(cache.watch(cache.revision(), requeue));
        ServedVersion stored = servedCrds.rawStorageVersion(servedCrd, storedResource);
        Set<String> problems = new LinkedHashSet<>();
        for (CachedObject object : cache.list(storedResource.prefix()).objects()) {
            ResourceTarget target = ResourceTarget.of(stored, storedResource.namespaceOf(object.key()), object.name());
            try {
                deleter.delete(target, DeleteRequest.DEFAULT, WriteOptions.system());
            } catch (ApiException e) {
                if (e.reason() != Reason.NOT_FOUND) {
                    problems.add(e.message());
                }
            }
        }
        String all = String.join(", ", problems);
        return problems.size() > 1 ? "[" + all + "]" : all;
    }

    static boolean isEmpty(StoredResource storedResource) {
        return storedResource.cache().list(storedResource.prefix()).objects().isEmpty();
    }
}
