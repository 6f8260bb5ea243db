package io.davit.test;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Caches objects until the next write to the cluster. */
final class ObjectReadCache {

    private final SharedCluster cluster;
    private final GenericResourceClient genericClient;
    private final Map<ObjectRef, Optional<GenericKubernetesResource>> cache = new HashMap<>();
    private OptionalLong cachedRevision = OptionalLong.empty();

    ObjectReadCache(SharedCluster cluster, GenericResourceClient genericClient) {
        this.cluster = cluster;
        this.genericClient = genericClient;
    }

    /** Returns the current state of an object. */
    synchronized Optional<GenericKubernetesResource> get(ObjectRef objectRef) {
        OptionalLong now = cluster.revision();
        if (now.isEmpty() || !now.equals(cachedRevision)) {
            cache.clear();
            cachedRevision = now;
        }
        return cache.computeIfAbsent(
                objectRef,
                ignored -> Optional.ofNullable(genericClient.resource(objectRef).get()));
    }
}
