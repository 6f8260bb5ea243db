package io.davit.controllers.garbagecollector;

import io.davit.controllers.resources.MetadataClient;
import io.davit.controllers.resources.MetadataInformers;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.Collections;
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
    private final MetadataInformers.Started started;
    private final MetadataClient metadata;

    /** Caches the owners that were not found, because many dependents may reference the same one. */
    private final Map<Missing, OwnerState> missing = Collections.synchronizedMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Missing, OwnerState> eldest) {
            return size() > CACHE_SIZE;
        }
    });

    OwnerResolver(DependencyGraph graph, MetadataInformers.Started started, MetadataClient metadata) {
        this.graph = graph;
        this.started = started;
        this.metadata = metadata;
    }

    /**
     * The UID alone is not enough: the result for a reference with a wrong name must not apply to correct references.
     */
    private record Missing(
            ServerResource resource, @Nullable String namespace, String name, String uid) {}

    /** Thrown when an owner's kind cannot be resolved. Its dependents are then not deleted. */
    static final class UnknownKindException extends RuntimeException {

        private static final long serialVersionUID = 1;

        UnknownKindException(OwnerReference owner) {
            super("the server has no %s of %s, which %s is"
                    .formatted(owner.getKind(), owner.getApiVersion(), owner.getName()));
        }
    }

    Map<OwnerReference, OwnerState> of(GraphNode dependent) {
        Map<OwnerReference, OwnerState> states = new LinkedHashMap<>();
        for (OwnerReference owner : dependent.owners()) {
            states.put(owner, stateOf(dependent, owner));
        }
        return states;
    }

    private OwnerState stateOf(GraphNode dependent, OwnerReference owner) {
        if (graph.isAbsent(owner, dependent.namespace())) {
            return OwnerState.ABSENT;
        }
        ServerResource resource =
                started.find(owner.getApiVersion(), owner.getKind()).orElseThrow(() -> new UnknownKindException(owner));
        if (resource.namespaced() && dependent.namespace() == null) {
            return OwnerState.SOMEWHERE;
        }
        String namespace = resource.namespaced() ? dependent.namespace() : null;
        Optional<ObjectMeta> cached = started.getCached(resource, namespace, owner.getName())
                .filter(metadata ->
                        metadata.getUid().equals(owner.getUid()) && metadata.getDeletionTimestamp() == null);
        return cached.isPresent()
                ? OwnerState.PRESENT
                : lookUp(new Missing(resource, namespace, owner.getName(), owner.getUid()));
    }

    private OwnerState lookUp(Missing key) {
        OwnerState before = missing.get(key);
        if (before != null) {
            return before;
        }
        Optional<ObjectMeta> found = metadata.get(key.resource(), key.namespace(), key.name())
                .filter(owner -> owner.getUid().equals(key.uid()));
        if (found.isPresent()) {
            return new GraphNode(key.resource(), found.get()).waitsForDependents()
                    ? OwnerState.WAITING
                    : OwnerState.PRESENT;
        }
        OwnerState ownerState = key.namespace() != null && metadata.exists(key.resource(), key.name(), key.uid())
                ? OwnerState.ELSEWHERE
                : OwnerState.ABSENT;
        missing.put(key, ownerState);
        return ownerState;
    }
}
