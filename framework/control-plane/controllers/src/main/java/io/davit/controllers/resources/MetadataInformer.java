package io.davit.controllers.resources;

import io.davit.operator.cache.Informer;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An informer for one resource that caches only each object's identity, owners and deletion state. */
final class MetadataInformer implements AutoCloseable {

    private final Informer<PartialObjectMetadata> informer;
    private final Consumer<ObjectMeta> onUpsert;
    private final Consumer<ObjectMeta> onDelete;

    /**
     * @param onUpsert receives each added or updated object
     * @param onDelete receives each deleted object
     */
    MetadataInformer(
            ClusterClient api, ServerResource resource, Consumer<ObjectMeta> onUpsert, Consumer<ObjectMeta> onDelete) {
        this.onUpsert = onUpsert;
        this.onDelete = onDelete;
        this.informer =
                api.informer(resource.path(null), PartialObjectMetadata.class, ReducedMetadata::reduce, this::dispatch);
    }

    /** Starts the watch. The result completes when all existing objects have been reported. */
    CompletableFuture<Void> start() {
        return informer.start();
    }

    /** Returns all cached objects. */
    Stream<ObjectMeta> cachedObjects() {
        return informer.all().stream().map(PartialObjectMetadata::getMetadata);
    }

    List<ObjectMeta> cachedObjectsIn(String namespace) {
        return informer.all().stream()
                .filter(object -> namespace.equals(ReducedMetadata.namespaceOf(object)))
                .map(PartialObjectMetadata::getMetadata)
                .toList();
    }

    Optional<ObjectMeta> getCached(@Nullable String namespace, String name) {
        return Optional.ofNullable(informer.get(new Key(namespace, name))).map(PartialObjectMetadata::getMetadata);
    }

    @Override
    public void close() {
        informer.close();
    }

    private void dispatch(ObjectChange<PartialObjectMetadata> change) {
        ObjectMeta before = metadata(change.before());
        ObjectMeta after = metadata(change.after());
        if (before != null && (after == null || !before.getUid().equals(after.getUid()))) {
            onDelete.accept(before);
        }
        if (after != null) {
            onUpsert.accept(after);
        }
    }

    private static @Nullable ObjectMeta metadata(@Nullable PartialObjectMetadata object) {
        return object == null ? null : object.getMetadata();
    }
}
