package io.davit.controllers.namespaces;

import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The remaining contents of one terminating namespace, according to the watches. */
final class NamespaceContent {

    private final Map<ServerResource, Map<String, ObjectMeta>> objectsByResource = new HashMap<>();
    private final Instant expiresAt;
    private Set<ServerResource> resourcesPendingDeletion = Set.of();
    private Instant suspendedUntil = Instant.MIN;

    /**
     * @param expiresAt when this view expires
     */
    NamespaceContent(Instant expiresAt) {
        this.expiresAt = expiresAt;
    }

    Instant expiresAt() {
        return expiresAt;
    }

    synchronized void put(ServerResource resource, ObjectMeta object) {
        objectsByResource.computeIfAbsent(resource, any -> new HashMap<>()).put(object.getUid(), object);
    }

    synchronized void remove(ServerResource resource, ObjectMeta object) {
        objectsByResource.computeIfPresent(resource, (any, existing) -> {
            existing.remove(object.getUid());
            return existing.isEmpty() ? null : existing;
        });
    }

    synchronized Map<ServerResource, List<ObjectMeta>> remainingObjects() {
        Map<ServerResource, List<ObjectMeta>> existing = new HashMap<>();
        objectsByResource.forEach((resource, each) -> existing.put(resource, new ArrayList<>(each.values())));
        return existing;
    }

    /** Suspends processing until these resources have no objects, or until the given time. */
    synchronized void suspendUntilDeleted(Set<ServerResource> resources, Instant until) {
        resourcesPendingDeletion = Set.copyOf(resources);
        suspendedUntil = until;
    }

    /** Returns when to process the namespace next; see {@link NamespaceContentTracker#nextSyncTime}. */
    synchronized Instant nextSyncTime() {
        return resourcesPendingDeletion.stream().anyMatch(objectsByResource::containsKey)
                ? suspendedUntil
                : Instant.MIN;
    }
}
