package io.davit.controllers.namespaces;

import io.davit.controllers.resources.MetadataInformers;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Tracks the contents of terminating namespaces, and enqueues a namespace when they change. Other namespaces are not
 * tracked.
 */
final class NamespaceContentTracker implements MetadataInformers.Listener {

    /**
     * After this time the contents are rebuilt from the watches, in case one of them ended without reporting a
     * deletion.
     */
    static final Duration RESYNC_PERIOD = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final Map<String, NamespaceContent> terminatingNamespaces = new ConcurrentHashMap<>();

    NamespaceContentTracker(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the contents of a namespace, and starts tracking them. */
    NamespaceContent track(String namespace, MetadataInformers.ClusterInformers informers) {
        NamespaceContent cached = terminatingNamespaces.get(namespace);
        if (cached != null && cluster.now().isBefore(cached.expiresAt())) {
            return cached;
        }
        NamespaceContent content = new NamespaceContent(cluster.now().plus(RESYNC_PERIOD));
        synchronized (content) {
            // Events wait until the contents are loaded, so that a concurrently deleted object is not added back.
            terminatingNamespaces.put(namespace, content);
            informers
                    .namespaceContent(namespace)
                    .forEach((resource, objects) -> objects.forEach(object -> content.put(resource, object)));
        }
        return content;
    }

    /** Returns when to process a namespace: a past time if there is work to do or the namespace is not tracked. */
    Instant nextSyncTime(String namespace) {
        NamespaceContent cached = terminatingNamespaces.get(namespace);
        return cached == null ? Instant.MIN : cached.nextSyncTime();
    }

    void forget(String namespace) {
        terminatingNamespaces.remove(namespace);
    }

    @Override
    public void onUpsert(ServerResource resource, ObjectMeta object) {
        updateContent(object, content -> content.put(resource, object));
    }

    @Override
    public void onDelete(ServerResource resource, ObjectMeta object) {
        updateContent(object, content -> content.remove(resource, object));
    }

    private void updateContent(ObjectMeta object, Consumer<NamespaceContent> change) {
        String namespace = object.getNamespace();
        NamespaceContent content = namespace == null ? null : terminatingNamespaces.get(namespace);
        if (content != null) {
            change.accept(content);
            cluster.enqueue(new Key(null, namespace));
        }
    }
}
