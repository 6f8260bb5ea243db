package io.davit.apiserver.published;

import io.davit.model.GroupVersionResource;
import io.davit.model.internal.ClusterAnnotations;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Store;
import io.davit.storage.restore.Lineage;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Publishes the {@link ClusterAnnotations}, with which clients tell a copy of the cluster from the original. */
public final class StoreAnnotations {

    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");

    private StoreAnnotations() {}

    /** Bypasses admission, because the webhooks of a restored cluster may not be running yet. */
    public static void publish(Registry registry) {
        Map<String, String> annotations = Map.of(
                ClusterAnnotations.COPY_ID,
                Lineage.COPY.lastIn(registry.store()),
                ClusterAnnotations.SKIPS_REVISIONS,
                registry.store().skipsRevisions() ? "true" : "");
        ResourceTarget target = ResourceTarget.of(registry.catalog().require(NAMESPACES_RESOURCE), "", "kube-system");
        CachedObject cached = target.servedVersion().storage().cache().get(target.key());
        if (cached != null && !cached.isReadable()) {
            return; // no client can read it either
        }
        Store store = target.servedVersion().storage().store();
        Entry stored = store.get(target.key()).orElse(null);
        while (stored != null) {
            ObjectNode namespace = Json.parseObject(stored.value());
            ObjectNode annotated = annotate(namespace.deepCopy(), annotations);
            if (Json.same(annotated, namespace)
                    || !(store.compareAndSet(target.key(), stored.modRevision(), Json.bytes(annotated))
                            instanceof Outcome.Stale stale)) {
                return;
            }
            stored = stale.current();
        }
    }

    /** An empty value removes the annotation. */
    private static ObjectNode annotate(ObjectNode namespace, Map<String, String> annotations) {
        ObjectNode metadata = namespace.withObjectProperty("metadata");
        annotations.forEach((name, value) -> {
            if (!value.isEmpty()) {
                metadata.withObjectProperty("annotations").put(name, value);
            } else if (metadata.get("annotations") instanceof ObjectNode existing) {
                existing.remove(name);
            }
        });
        return namespace;
    }
}
