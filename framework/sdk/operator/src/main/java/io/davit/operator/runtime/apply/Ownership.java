package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.LiveMetadata;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Adopts and deletes the dependents of one operator. Neither decision relies on the cache alone. */
public final class Ownership {

    private final ApiClient api;
    private final OwnershipMetadata marks;

    public Ownership(ApiClient api, OwnershipMetadata marks) {
        this.api = api;
        this.marks = marks;
    }

    /**
     * Checks with the API server that the resource is still the one that is being reconciled, and is not being deleted.
     *
     * @throws StaleObjectException if it is not
     */
    public void confirm(HasMetadata resource) {
        ObjectMeta known = resource.getMetadata();
        boolean current = LiveMetadata.of(api, marks.resource(), known.getNamespace(), known.getName())
                .filter(live -> live.getUid().equals(known.getUid()) && live.getDeletionTimestamp() == null)
                .filter(live ->
                        live.getResourceVersion().equals(known.getResourceVersion()) || differInStatusOnly(live, known))
                .isPresent();
        if (!current) {
            throw new StaleObjectException(Kind.describe(resource));
        }
    }

    private static boolean differInStatusOnly(ObjectMeta live, ObjectMeta known) {
        return live.getGeneration() != null
                && live.getGeneration().equals(known.getGeneration())
                && Objects.equals(live.getLabels(), known.getLabels())
                && Objects.equals(live.getAnnotations(), known.getAnnotations());
    }

    /**
     * Gives an object that the resource {@linkplain OwnershipMetadata#mayClaim may claim} the label, annotations and owner reference of its part.
     *
     * @return whether the object was changed
     */
    public <T extends HasMetadata> boolean claim(
            T object, HasMetadata resource, ComponentSettings settings, InformerCache<T> informerCache) {
        if (object.isMarkedForDeletion() || marks.isLeftOver(object, resource)) {
            return false;
        }
        ObjectNode metadata = correction(object, resource, settings);
        if (metadata.isEmpty()) {
            return false;
        }
        if (settings.isOwned() && !marks.isOwnedBy(object, resource)) {
            // If the resource is being deleted with --cascade=orphan, garbage collection would delete what it adopts
            // now.
            confirm(resource);
        }
        String version = object.getMetadata().getResourceVersion();
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.set("metadata", metadata.put("resourceVersion", version));
        try {
            T patched = informerCache.write(
                    Key.of(object), () -> api.merge(Kind.of(object), object.getMetadata(), patch, marks.operator()));
            return !patched.getMetadata().getResourceVersion().equals(version);
        } catch (KubernetesClientException e) {
            throw e.getCode() == 404 || e.getCode() == 409 ? new StaleObjectException(Kind.describe(object)) : e;
        }
    }

    /** Returns the metadata patch that the object needs, which is empty if its metadata is correct. */
    private ObjectNode correction(HasMetadata object, HasMetadata resource, ComponentSettings settings) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        if (!settings.name().equals(marks.label(object))) {
            metadata.putObject("labels").put(marks.partLabel(), settings.name());
        }
        marks.annotations(Key.of(object), resource, settings, object).forEach((name, value) -> {
            if (!Objects.equals(value, OwnershipMetadata.annotation(object, name))) {
                metadata.withObjectProperty("annotations").put(name, value);
            }
        });
        if (marks.isOwnedBy(object, resource) ? settings.keep() : settings.isOwned()) {
            List<OwnerReference> owners = new ArrayList<>(OwnershipMetadata.owners(object));
            owners.removeIf(
                    owner -> owner.getUid().equals(resource.getMetadata().getUid()));
            if (settings.isOwned()) {
                owners.add(marks.ownerReference(resource));
            }
            metadata.set("ownerReferences", api.valueTree(owners));
        }
        return metadata;
    }

    /**
     * Deletes exactly this version of the object: a newer one may have been orphaned, or marked to be kept.
     *
     * @throws StaleObjectException if there is a newer one
     */
    public void delete(HasMetadata object, DeletionPropagation propagation, InformerCache<?> informerCache) {
        if (!object.isMarkedForDeletion()) {
            informerCache.delete(object, () -> {
                if (!api.deleteUnchanged(object, propagation)) {
                    throw new StaleObjectException(Kind.describe(object));
                }
            });
        }
    }
}
