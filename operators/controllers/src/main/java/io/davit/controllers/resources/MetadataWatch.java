package io.davit.controllers.resources;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.discovery.ServerResource;
import io.davit.operator.runtime.watch.Change;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Reflector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports all objects of a resource, and keeps no more of them than who owns them and whether they are being deleted. */
final class MetadataWatch implements AutoCloseable {

    private final Reflector<PartialObjectMetadata> objects;
    private final Consumer<ObjectMeta> present;
    private final Consumer<ObjectMeta> gone;

    /**
     * @param present gets each object that is there or changes
     * @param gone gets each object that was deleted
     */
    MetadataWatch(ApiClient api, ServerResource resource, Consumer<ObjectMeta> present, Consumer<ObjectMeta> gone) {
        this.present = present;
        this.gone = gone;
        this.objects = new Reflector<>(
                api, resource.path(null), PartialObjectMetadata.class, MetadataWatch::reduced, this::report);
    }

    /** Done when all objects that are there have been reported. */
    CompletableFuture<Void> start() {
        return objects.start();
    }

    /** All objects, as far as they have been reported. */
    Stream<ObjectMeta> known() {
        return objects.all().stream().map(PartialObjectMetadata::getMetadata);
    }

    Optional<ObjectMeta> known(@Nullable String namespace, String name) {
        return Optional.ofNullable(objects.get(new Key(namespace, name))).map(PartialObjectMetadata::getMetadata);
    }

    @Override
    public void close() {
        objects.close();
    }

    private static PartialObjectMetadata reduced(PartialObjectMetadata object) {
        ObjectMeta full = object.getMetadata();
        ObjectMeta reduced = new ObjectMeta();
        // Empty maps would take more memory than all the rest.
        reduced.setLabels(null);
        reduced.setAnnotations(null);
        reduced.setAdditionalProperties(null);
        reduced.setManagedFields(null);
        reduced.setName(full.getName());
        reduced.setNamespace(shared(full.getNamespace()));
        reduced.setUid(full.getUid());
        reduced.setResourceVersion(full.getResourceVersion());
        reduced.setOwnerReferences(small(full.getOwnerReferences()));
        reduced.setFinalizers(small(full.getFinalizers()));
        reduced.setDeletionTimestamp(full.getDeletionTimestamp());
        PartialObjectMetadata small = new PartialObjectMetadata();
        small.setMetadata(reduced);
        return small;
    }

    /** Replaces an empty list by a shared one, to save memory. */
    private static <T> List<T> small(@Nullable List<T> elements) {
        return elements == null || elements.isEmpty() ? List.of() : elements;
    }

    /** One text for all objects of a namespace. */
    private static @Nullable String shared(@Nullable String namespace) {
        return namespace == null ? null : namespace.intern();
    }

    private void report(Change<PartialObjectMetadata> change) {
        PartialObjectMetadata before = change.before();
        PartialObjectMetadata after = change.after();
        if (before != null && (after == null || !uid(before).equals(uid(after)))) {
            gone.accept(before.getMetadata());
        }
        if (after != null) {
            present.accept(after.getMetadata());
        }
    }

    private static String uid(PartialObjectMetadata object) {
        return object.getMetadata().getUid();
    }
}
