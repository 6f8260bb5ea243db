package io.davit.test;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Caches objects until the next write to the cluster. */
final class ObjectReadCache {

    private final SharedCluster cluster;
    private final ObjectAccess objects;
    private final Map<ObjectRef, Optional<GenericKubernetesResource>> cache = new HashMap<>();
    private OptionalLong revision = OptionalLong.empty();

    ObjectReadCache(SharedCluster cluster, ObjectAccess objects) {
        this.cluster = cluster;
        this.objects = objects;
    }

    /** Returns the current state of an object. */
    synchronized Optional<GenericKubernetesResource> get(ObjectRef objectRef) {
        OptionalLong now = cluster.revision();
        if (now.isEmpty() || !now.equals(revision)) {
            cache.clear();
            revision = now;
        }
        return cache.computeIfAbsent(
                objectRef,
                any -> Optional.ofNullable(objects.resource(objectRef).get()));
    }
}
