package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Adopts and deletes the dependents of one operator. Neither decision relies on the cache alone. */
public final class Ownership {

    private final ApiClient api;
    private final ApiClient resourceApi;
    private final OwnershipMetadata ownershipMetadata;
    private final Set<String> formerFieldManagers;
    private final AdoptedDeployments adoptedDeployments;

    /** @param formerFieldManagers the field managers of the implementation that this operator replaces */
    public Ownership(ApiClient api, OwnershipMetadata ownershipMetadata, Set<String> formerFieldManagers) {
        this(api, api, ownershipMetadata, formerFieldManagers, new AdoptedDeployments());
    }

    private Ownership(
            ApiClient api,
            ApiClient resourceApi,
            OwnershipMetadata ownershipMetadata,
            Set<String> formerFieldManagers,
            AdoptedDeployments adoptedDeployments) {
        this.api = api;
        this.resourceApi = resourceApi;
        this.ownershipMetadata = ownershipMetadata;
        this.formerFieldManagers = formerFieldManagers;
        this.adoptedDeployments = adoptedDeployments;
    }

    /** Returns a copy for the same resources' dependents in a target. */
    public Ownership in(Location.InTarget target, ApiClient targetApi) {
        return new Ownership(
                targetApi,
                resourceApi,
                new TargetOwnershipMetadata(ownershipMetadata.operatorName(), ownershipMetadata.resourceKind(), target),
                formerFieldManagers,
                adoptedDeployments);
    }

    public OwnershipMetadata metadata() {
        return ownershipMetadata;
    }

    /**
     * Checks with the API server that the resource is still the one that is being reconciled, and is not being deleted.
     *
     * @throws StaleObjectException if it is not
     */
    public void requireOwnerUnchanged(HasMetadata resource) {
        ObjectMeta ownerMetadata = resource.getMetadata();
        boolean current = UncachedMetadataReader.fetch(
                        resourceApi,
                        ownershipMetadata.resourceKind(),
                        ownerMetadata.getNamespace(),
                        ownerMetadata.getName())
                .filter(live -> live.getUid().equals(ownerMetadata.getUid()) && live.getDeletionTimestamp() == null)
                .filter(live -> live.getResourceVersion().equals(ownerMetadata.getResourceVersion())
                        || differsOnlyInStatus(live, ownerMetadata))
                .isPresent();
        if (!current) {
            throw new StaleObjectException(Kind.describe(resource));
        }
    }

    private static boolean differsOnlyInStatus(ObjectMeta live, ObjectMeta ownerMetadata) {
        return live.getGeneration() != null
                && live.getGeneration().equals(ownerMetadata.getGeneration())
                && Objects.equals(live.getLabels(), ownerMetadata.getLabels())
                && Objects.equals(live.getAnnotations(), ownerMetadata.getAnnotations());
    }

    public AdoptedDeployments adoptedDeployments() {
        return adoptedDeployments;
    }

    /** Returns whether {@link #adopt} would change the object. */
    public boolean needsAdoption(HasMetadata object, HasMetadata resource, ComponentSettings settings) {
        return !object.isMarkedForDeletion()
                && !ownershipMetadata.isOwnedByDeletedResource(object, resource)
                && (!buildMetadataPatch(object, resource, settings).isEmpty() || hasFormerApplier(object));
    }

    /**
     * Lists the objects that the former implementation has created for the resource, and that await their adoption. No
     * cache has them, so this is empty unless the operator declares a former field manager.
     */
    public List<HasMetadata> fetchUnadopted(Class<? extends HasMetadata> type, HasMetadata resource) {
        if (formerFieldManagers.isEmpty()) {
            return List.of();
        }
        Kind<? extends HasMetadata> kind = Kind.of(type);
        String namespace = kind.namespaced() ? ownershipMetadata.location().namespaceOf(Key.of(resource)) : null;
        String selector = URLEncoder.encode("!" + ownershipMetadata.componentLabelKey(), StandardCharsets.UTF_8);
        return api
                .list(kind.path(namespace) + "?labelSelector=" + selector, PartialObjectMetadata.class)
                .items()
                .stream()
                .filter(object -> FormerController.wasCreatedFor(object, resource, object))
                .<HasMetadata>flatMap(
                        object -> api.get(kind, Key.of(object).namespace(), Resources.name(object)).stream())
                .map(object -> api.observed(object, ownershipMetadata.operatorName()))
                .toList();
    }

    private boolean hasFormerApplier(HasMetadata object) {
        return ObservedMeta.otherAppliersOf(object).stream()
                .anyMatch(manager -> formerManagersOf(object).contains(manager));
    }

    /** Returns the names under which the former implementation may write the object, the likeliest first. */
    private List<String> formerManagersOf(HasMetadata object) {
        return Stream.concat(
                        adoptionRecord().formerManagerOf(object).stream(),
                        formerFieldManagers.stream().sorted())
                .toList();
    }

    AdoptionRecord adoptionRecord() {
        return new AdoptionRecord(api, ownershipMetadata.operatorName());
    }

    /**
     * Gives an object that the resource {@linkplain OwnershipMetadata#canAdopt may adopt} the label, annotations and owner reference of its part.
     * An object of a {@link FormerController} has that controller's fields transferred in the same request, also if that
     * controller has had the object again since the last adoption.
     *
     * @return whether the object was changed
     */
    public <T extends HasMetadata> boolean adopt(
            T object, HasMetadata resource, ComponentSettings settings, InformerCache<T> informerCache) {
        if (!needsAdoption(object, resource, settings)) {
            return false;
        }
        ObjectNode metadata = buildMetadataPatch(object, resource, settings);
        if (settings.isOwned() && !ownershipMetadata.isOwnedBy(object, resource)) {
            // If the resource is being deleted with --cascade=orphan, garbage collection would delete what it adopts
            // now.
            requireOwnerUnchanged(resource);
        }
        String version = object.getMetadata().getResourceVersion();
        if (ownershipMetadata.isUnmanaged(object) || hasFormerApplier(object)) {
            takeOver(object, resource, metadata);
        }
        if (metadata.isEmpty()) {
            return false;
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.set("metadata", metadata.put("resourceVersion", version));
        try {
            T patched = informerCache.write(
                    Key.of(object),
                    () -> api.merge(Kind.of(object), object.getMetadata(), patch, ownershipMetadata.operatorName()));
            adoptedDeployments.record(object, patched);
            return !patched.getMetadata().getResourceVersion().equals(version);
        } catch (KubernetesClientException e) {
            throw e.getCode() == 404 || e.getCode() == 409 ? new StaleObjectException(Kind.describe(object)) : e;
        }
    }

    /**
     * Adds the transfer of the former controller's fields, and its record, to a metadata patch. Cached objects have no
     * managed fields, so this reads them. The patch's precondition rejects a newer version.
     */
    private void takeOver(HasMetadata object, HasMetadata resource, ObjectNode metadata) {
        ObjectMeta live = api.find(Kind.of(object), Key.of(object).namespace(), Resources.name(object))
                .orElseThrow(() -> new StaleObjectException(Kind.describe(object)))
                .getMetadata();
        List<ManagedFieldsEntry> entries = managedFieldsOf(live);
        boolean unmanaged = ownershipMetadata.isUnmanaged(object);
        Predicate<ManagedFieldsEntry> isFormer = unmanaged
                ? FormerController.managedFieldsFilter(live, resource, formerFieldManagers)
                : FormerController.returnedFieldsFilter(
                        entries, resource, formerManagersOf(object), ownershipMetadata.operatorName());
        Optional<ArrayNode> transferred = new ManagedFieldsMigrator(api, ownershipMetadata.operatorName(), "")
                .transferFieldOwnership(entries, isFormer);
        transferred.ifPresent(result -> metadata.set("managedFields", result));
        if (unmanaged || transferred.isPresent()) {
            Optional<String> manager = entries.stream()
                    .filter(isFormer)
                    .filter(entry -> "Apply".equals(entry.getOperation()))
                    .map(ManagedFieldsEntry::getManager)
                    .filter(name -> !ownershipMetadata.operatorName().equals(name))
                    .findFirst();
            JsonNode fields = transferred
                    .map(result -> result.path(result.size() - 1).path("fieldsV1"))
                    .orElse(MissingNode.getInstance());
            adoptionRecord().addTo(metadata, object, manager, fields);
        }
    }

    /**
     * Transfers the operator's fields in a dependent to the former field manager, whose next apply then removes those
     * that it omits. No value changes.
     *
     * @throws StaleObjectException if the object changed meanwhile
     */
    public void handBack(HasMetadata object) {
        handBack(object, "");
    }

    /** Does what {@link #handBack} does with the fields in the status of a resource, and returns it if it has changed. */
    public Optional<HasMetadata> handBackStatusFields(HasMetadata resource) {
        return handBack(resource, "status");
    }

    private Optional<HasMetadata> handBack(HasMetadata object, String subresource) {
        List<String> candidates = formerManagersOf(object);
        if (candidates.isEmpty() || object.isMarkedForDeletion()) {
            return Optional.empty();
        }
        return fetchMetadata(object).flatMap(live -> {
            List<ManagedFieldsEntry> entries = managedFieldsOf(live);
            String manager = candidates.stream()
                    .filter(name -> entries.stream().anyMatch(entry -> name.equals(entry.getManager())))
                    .findFirst()
                    .orElse(candidates.getFirst());
            return new ManagedFieldsMigrator(api, manager, subresource)
                    .transferFieldOwnership(
                            entries, entry -> ownershipMetadata.operatorName().equals(entry.getManager()))
                    .map(result -> subresource.isEmpty()
                            ? ManagedFieldsMigrator.withhold(result, marksOf(live), ownershipMetadata.operatorName())
                            : result)
                    .map(result -> replaceManagedFields(object, live, result));
        });
    }

    /** The operator's own labels and annotations stay, because their removal would give a Deployment a new generation. */
    private List<FieldPath> marksOf(ObjectMeta object) {
        JsonNode metadata = api.valueTree(object);
        return Stream.of("labels", "annotations")
                .flatMap(field -> metadata.path(field)
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(key -> key.startsWith(ownershipMetadata.operatorName() + "/")
                                && !key.equals(adoptionRecord().templateDigestKey()))
                        .map(key -> new FieldPath(List.of("f:metadata", "f:" + field, "f:" + key))))
                .toList();
    }

    private Optional<ObjectMeta> fetchMetadata(HasMetadata object) {
        return UncachedMetadataReader.fetch(api, Kind.of(object), Key.of(object).namespace(), Resources.name(object))
                .filter(live -> live.getUid().equals(object.getMetadata().getUid()));
    }

    private static List<ManagedFieldsEntry> managedFieldsOf(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getManagedFields(), List.of());
    }

    /**
     * Takes over the status fields of the former field managers, so that the next status write replaces them.
     *
     * @throws StaleObjectException if the resource changed meanwhile
     */
    public void takeOverStatusFields(HasMetadata resource) {
        if (formerFieldManagers.isEmpty()) {
            return;
        }
        fetchMetadata(resource)
                .ifPresent(live -> new ManagedFieldsMigrator(api, ownershipMetadata.operatorName(), "status")
                        .transferFieldOwnership(
                                managedFieldsOf(live), entry -> formerFieldManagers.contains(entry.getManager()))
                        .ifPresent(entries -> replaceManagedFields(resource, live, entries)));
    }

    /** The API server ignores managed fields in a request for a subresource, so this patches the object itself. */
    private HasMetadata replaceManagedFields(HasMetadata object, ObjectMeta live, ArrayNode entries) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", live.getResourceVersion())
                .set("managedFields", entries);
        try {
            return api.merge(Kind.of(object), live, patch, ownershipMetadata.operatorName());
        } catch (KubernetesClientException e) {
            throw e.getCode() == 404 || e.getCode() == 409 ? new StaleObjectException(Kind.describe(object)) : e;
        }
    }

    /** Returns the metadata patch that the object needs, which is empty if its metadata is correct. */
    private ObjectNode buildMetadataPatch(HasMetadata object, HasMetadata resource, ComponentSettings settings) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        Map<String, String> labels =
                Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
        ownershipMetadata.desiredLabels(resource, settings).forEach((name, value) -> {
            if (!value.equals(labels.get(name))) {
                metadata.withObjectProperty("labels").put(name, value);
            }
        });
        ownershipMetadata
                .desiredAnnotations(Key.of(object), resource, settings, object)
                .forEach((name, value) -> {
                    if (!Objects.equals(value, OwnershipMetadata.annotationValue(object, name))) {
                        metadata.withObjectProperty("annotations").put(name, value);
                    }
                });
        boolean isCollectable = ownershipMetadata.isOwnedBy(object, resource)
                || ((ownershipMetadata.isUnmanaged(object) || hasFormerApplier(object))
                        && FormerController.hasReferenceTo(object, resource));
        if (settings.keep() ? isCollectable : settings.isOwned() && !ownershipMetadata.isOwnedBy(object, resource)) {
            List<OwnerReference> owners = new ArrayList<>(OwnershipMetadata.ownerReferences(object));
            owners.removeIf(
                    owner -> owner.getUid().equals(resource.getMetadata().getUid()));
            metadata.set("ownerReferences", api.valueTree(owners));
            if (settings.isOwned()) {
                metadata.withArrayProperty("ownerReferences").add(ownershipMetadata.ownerReferenceTo(resource));
            }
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
