package io.davit.controllers.garbage;

import io.davit.controllers.resources.AllObjects;
import io.davit.controllers.resources.MetadataApi;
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
final class Owners {

    private static final int REMEMBERED = 1_000;

    private final Graph graph;
    private final AllObjects.Watching watching;
    private final MetadataApi metadata;

    /** Caches the owners that were not found, because many dependents may reference the same one. */
    private final Map<Missing, Fate> missing = Collections.synchronizedMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Missing, Fate> eldest) {
            return size() > REMEMBERED;
        }
    });

    Owners(Graph graph, AllObjects.Watching watching, MetadataApi metadata) {
        this.graph = graph;
        this.watching = watching;
        this.metadata = metadata;
    }

    /**
     * The UID alone is not enough: the result for a reference with a wrong name must not apply to correct references.
     */
    private record Missing(
            ServerResource resource, @Nullable String namespace, String name, String uid) {}

    /** Thrown when an owner's kind cannot be resolved. Its dependents are then not deleted. */
    static final class UnknownKind extends RuntimeException {

        private static final long serialVersionUID = 1;

        UnknownKind(OwnerReference owner) {
            super("the server has no %s of %s, which %s is"
                    .formatted(owner.getKind(), owner.getApiVersion(), owner.getName()));
        }
    }

    Map<OwnerReference, Fate> of(Item dependent) {
        Map<OwnerReference, Fate> fates = new LinkedHashMap<>();
        for (OwnerReference owner : dependent.owners()) {
            fates.put(owner, fate(dependent, owner));
        }
        return fates;
    }

    private Fate fate(Item dependent, OwnerReference owner) {
        if (graph.isAbsent(owner, dependent.namespace())) {
            return Fate.ABSENT;
        }
        ServerResource resource =
                watching.find(owner.getApiVersion(), owner.getKind()).orElseThrow(() -> new UnknownKind(owner));
        if (resource.namespaced() && dependent.namespace() == null) {
            return Fate.SOMEWHERE;
        }
        String namespace = resource.namespaced() ? dependent.namespace() : null;
        Optional<ObjectMeta> known = watching.known(resource, namespace, owner.getName())
                .filter(found -> found.getUid().equals(owner.getUid()) && found.getDeletionTimestamp() == null);
        return known.isPresent()
                ? Fate.PRESENT
                : ask(new Missing(resource, namespace, owner.getName(), owner.getUid()));
    }

    private Fate ask(Missing wanted) {
        Fate before = missing.get(wanted);
        if (before != null) {
            return before;
        }
        Optional<ObjectMeta> found = metadata.get(wanted.resource(), wanted.namespace(), wanted.name())
                .filter(owner -> owner.getUid().equals(wanted.uid()));
        if (found.isPresent()) {
            return new Item(wanted.resource(), found.get()).waitsForDependents() ? Fate.WAITING : Fate.PRESENT;
        }
        Fate fate = wanted.namespace() != null && metadata.exists(wanted.resource(), wanted.name(), wanted.uid())
                ? Fate.ELSEWHERE
                : Fate.ABSENT;
        missing.put(wanted, fate);
        return fate;
    }
}
