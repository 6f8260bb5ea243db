package io.davit.controllers.garbagecollector;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.davit.controllers.resources.MetadataClient;
import io.davit.controllers.resources.MetadataInformers;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the state of owners.
 *
 * <p>The cache is trusted when it contains an owner, because its deletion will cause an event. Only the API server can
 * confirm that an owner is absent.
 */
final class OwnerResolver {

    private static final int CACHE_SIZE = 1_000;

    private final DependencyGraph graph;
    private final MetadataInformers.ClusterInformers informers;
    private final MetadataClient metadataClient;

    /** Caches the owners that were not found, because many dependents may reference the same one. */
    private final Cache<OwnerKey, OwnerState> absentOwners = Caffeine.newBuilder()
            .maximumSize(CACHE_SIZE)
            .executor(Runnable::run)
            .build();

    OwnerResolver(DependencyGraph graph, MetadataInformers.ClusterInformers informers, MetadataClient metadataClient) {
        this.graph = graph;
        this.informers = informers;
        this.metadataClient = metadataClient;
    }

    /**
     * The UID alone is not enough: the result for a reference with a wrong name must not apply to correct references.
     */
    private record OwnerKey(
            ServerResource resource, @Nullable String namespace, String name, String uid) {}

    /** Thrown when an owner's kind cannot be resolved. Its dependents are then not deleted. */
    static final class UnknownKindException extends RuntimeException {

        private static final long serialVersionUID = 1;

        UnknownKindException(OwnerReference owner) {
            super("the server has no %s of %s, which %s is"
                    .formatted(owner.getKind(), owner.getApiVersion(), owner.getName()));
        }
    }

    Map<OwnerReference, OwnerState> resolveOwners(GraphNode dependent) {
        Map<OwnerReference, OwnerState> states = new LinkedHashMap<>();
        for (OwnerReference owner : dependent.owners()) {
            states.put(owner, stateOf(dependent, owner));
        }
        return states;
    }

    /** Returns whether a watch has reported the owner, and so will report or has reported its deletion. */
    boolean isSeenByInformer(GraphNode dependent, OwnerReference owner) {
        return graph.isAbsent(owner, dependent.namespace())
                || informers
                        .findResource(owner.getApiVersion(), owner.getKind())
                        .flatMap(resource -> informers.getCached(
                                resource, resource.namespaced() ? dependent.namespace() : null, owner.getName()))
                        .filter(cached -> cached.getUid().equals(owner.getUid()))
                        .isPresent();
    }

    /** Returns whether a cluster-scoped object references a namespaced owner. */
    boolean isUnresolvable(GraphNode dependent, OwnerReference owner) {
        return dependent.namespace() == null
                && informers
                        .findResource(owner.getApiVersion(), owner.getKind())
                        .filter(ServerResource::namespaced)
                        .isPresent();
    }

    private OwnerState stateOf(GraphNode dependent, OwnerReference owner) {
        if (graph.isAbsent(owner, dependent.namespace())) {
            return OwnerState.ABSENT;
        }
        ServerResource resource = informers
                .findResource(owner.getApiVersion(), owner.getKind())
                .orElseThrow(() -> new UnknownKindException(owner));
        if (isUnresolvable(dependent, owner)) {
            return OwnerState.UNRESOLVABLE;
        }
        String namespace = resource.namespaced() ? dependent.namespace() : null;
        Optional<ObjectMeta> cached = informers
                .getCached(resource, namespace, owner.getName())
                .filter(metadata ->
                        metadata.getUid().equals(owner.getUid()) && metadata.getDeletionTimestamp() == null);
        return cached.isPresent()
                ? OwnerState.PRESENT
                : fetchOwnerState(new OwnerKey(resource, namespace, owner.getName(), owner.getUid()));
    }

    private OwnerState fetchOwnerState(OwnerKey key) {
        OwnerState before = absentOwners.getIfPresent(key);
        if (before != null) {
            return before;
        }
        Optional<ObjectMeta> found = metadataClient
                .get(key.resource(), key.namespace(), key.name())
                .filter(owner -> owner.getUid().equals(key.uid()));
        if (found.isPresent()) {
            return new GraphNode(key.resource(), found.get()).isDeletingDependents()
                    ? OwnerState.DELETING_DEPENDENTS
                    : OwnerState.PRESENT;
        }
        OwnerState ownerState = key.namespace() != null && metadataClient.exists(key.resource(), key.name(), key.uid())
                ? OwnerState.IN_OTHER_NAMESPACE
                : OwnerState.ABSENT;
        absentOwners.put(key, ownerState);
        return ownerState;
    }
}
