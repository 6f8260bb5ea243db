package io.davit.admission.verdict;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.known.RequiredObjects;
import io.davit.cel.JsonValues;
import io.davit.cel.Outcome;
import io.davit.cel.value.MapValue;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects that a policy reads through one of its variables.
 *
 * @param namespace a name, {@link #ALL_NAMESPACES}, or empty for the request's namespace; ignored for a cluster-scoped kind
 */
record Lookup(GroupVersionKind kind, String namespace) {

    static final String ALL_NAMESPACES = "*";

    RequiredObjects requiredObjects() {
        return new RequiredObjects(kind, namespace.equals(ALL_NAMESPACES) ? "" : namespace);
    }

    /** Returns the objects by name, or by {@code namespace/name} if they are from all namespaces; or an error if some are evicted. */
    Object resolveObjects(ParamResolver resolver, String requestNamespace) {
        String location = namespace.isEmpty() ? requestNamespace : namespace;
        Optional<String> unavailable =
                resolver.clusterObjects().unavailable(new Lookup(kind, location).requiredObjects());
        if (unavailable.isPresent()) {
            resolver.evictedReads().recordLookup();
            return new Outcome.Failed(unavailable.get());
        }
        return new ObjectsByName(kind, location, List.of(resolver.suppliedParams(), resolver.clusterObjects()));
    }

    /** A view of the caches. Reading one entry does not visit the others. */
    private static final class ObjectsByName extends MapValue {

        private final GroupVersionKind kind;
        private final String namespace;
        private final List<KnownObjects> sources;

        /** Filled by the first iteration, so that its keys stay valid if the caches change. */
        private @Nullable SortedMap<String, ObjectNode> snapshot;

        ObjectsByName(GroupVersionKind kind, String namespace, List<KnownObjects> sources) {
            this.kind = kind;
            this.namespace = namespace;
            this.sources = sources;
        }

        @Override
        public @Nullable Object find(Object key) {
            ObjectNode found =
                    key instanceof String name ? (snapshot == null ? getCached(name) : snapshot.get(name)) : null;
            return found == null ? null : JsonValues.plain(found);
        }

        private @Nullable ObjectNode getCached(String key) {
            int slash = namespace.equals(ALL_NAMESPACES) ? key.indexOf('/') : -1;
            String name = key.substring(slash + 1);
            for (KnownObjects source : sources) {
                ObjectNode found = source.get(kind, slash < 0 ? namespace : key.substring(0, slash), name);
                if (found == null && slash < 0) {
                    found = source.get(kind, "", name);
                }
                if (found != null) {
                    return found;
                }
            }
            return null;
        }

        @Override
        public int size() {
            return snapshot().size();
        }

        @Override
        public Iterable<Object> keys() {
            return List.copyOf(snapshot().keySet());
        }

        private SortedMap<String, ObjectNode> snapshot() {
            if (snapshot == null) {
                SortedMap<String, ObjectNode> all = new TreeMap<>();
                for (KnownObjects source : sources) {
                    source.in(kind, "").forEach(each -> all.putIfAbsent(keyOf(each), each));
                    (namespace.equals(ALL_NAMESPACES) ? source.all(kind) : source.in(kind, namespace))
                            .forEach(each -> all.putIfAbsent(keyOf(each), each));
                }
                snapshot = all;
            }
            return snapshot;
        }

        private String keyOf(ObjectNode object) {
            Meta meta = Meta.of(object);
            return namespace.equals(ALL_NAMESPACES) && !meta.namespace().isEmpty()
                    ? meta.namespace() + "/" + meta.name()
                    : meta.name();
        }
    }
}
