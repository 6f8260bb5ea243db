package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that identifies an operator's objects: a label with the component name, and a controller owner reference
 * to the resource, or an annotation if an owner reference is not possible.
 *
 * <p>The label and annotation keys are prefixed with the operator's name. Their format must never change, because
 * objects keep them across releases.
 */
public sealed class OwnershipMetadata permits TargetOwnershipMetadata {

    public static final String OWNER_DIGEST_SUFFIX = "/owner-digest";

    private final String operatorName;
    private final Kind<?> resourceKind;

    public OwnershipMetadata(String operatorName, Kind<?> resourceKind) {
        this.operatorName = operatorName;
        this.resourceKind = resourceKind;
    }

    public String operatorName() {
        return operatorName;
    }

    public Kind<?> resourceKind() {
        return resourceKind;
    }

    public Location location() {
        return Location.HOME;
    }

    /** The label {@code <operator>/part}, whose value is empty if the resource has only one object of the kind. */
    public String componentLabelKey() {
        return operatorName + "/part";
    }

    /** The annotation {@code <operator>/resource}: {@code <namespace>/<name>}. */
    public String primaryAnnotationKey() {
        return operatorName + "/resource";
    }

    /** The annotation {@code <operator>/keep}: the operator never deletes this object as undesired. */
    String keepAnnotationKey() {
        return operatorName + "/keep";
    }

    /**
     * The annotation {@code <operator>/origin}: {@code <resource name>/<object>}. It identifies the resource after the owner reference is lost.
     * It names the object too, so that a copy under another name is not taken for a dependent.
     */
    String originAnnotationKey() {
        return operatorName + "/origin";
    }

    /**
     * The annotation {@code <operator>/owner-digest}: a hash of {@code <resource UID>/<namespace>/<name>}, on an object
     * in another namespace. Whoever can read one such object cannot derive the value for another.
     */
    private String ownerDigestAnnotationKey() {
        return operatorName + OWNER_DIGEST_SUFFIX;
    }

    /** Selects the objects of this operator. */
    public String labelSelector() {
        return componentLabelKey();
    }

    public String componentNameOf(HasMetadata object) {
        return Objects.requireNonNullElse(componentLabelValue(object), "");
    }

    /**
     * Returns whether an object that names the resource may be believed. Any tenant can write that name, so an object in
     * another namespace must also prove the resource's UID. It gets that proof when a method returns it.
     */
    public boolean isTrusted(HasMetadata object, HasMetadata resource) {
        return !isInOtherNamespace(Key.of(object), Key.of(resource))
                || isOwnedBy(object, resource)
                || ownerDigest(Key.of(object), resource).equals(annotationValue(object, ownerDigestAnnotationKey()));
    }

    private static boolean isInOtherNamespace(Key object, Key resource) {
        return object.namespace() != null && !object.namespace().equals(resource.namespace());
    }

    private static String ownerDigest(Key object, HasMetadata resource) {
        return UUID.nameUUIDFromBytes((resource.getMetadata().getUid() + "/" + object).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns the resource that an object's metadata names; see {@link #isTrusted}. */
    public Optional<Key> findPrimaryKey(HasMetadata object) {
        String origin = annotationValue(object, originAnnotationKey());
        String ownerName = annotationValue(object, primaryAnnotationKey());
        if (origin != null
                && !origin.equals(formatOrigin(parseResourceName(origin), Key.of(object), ownerName == null))) {
            return Optional.empty();
        }
        if (ownerName != null) {
            return Optional.of(Key.parse(ownerName));
        }
        Optional<String> name = findControllerReference(object).isPresent()
                ? findPrimaryReference(object).map(OwnerReference::getName)
                : Optional.ofNullable(origin).map(OwnershipMetadata::parseResourceName);
        return name.map(
                it -> new Key(resourceKind.namespaced() ? object.getMetadata().getNamespace() : null, it));
    }

    /**
     * Returns whether the object belongs to the resource, or the resource may adopt it because this component wants its
     * name: it is an orphan, or a {@link FormerController} created it for the resource.
     *
     * @param returned the object as the method has returned it
     */
    public boolean canAdopt(HasMetadata object, HasMetadata primary, ComponentSettings settings, HasMetadata returned) {
        Optional<Key> ownerKey = findPrimaryKey(object);
        if (ownerKey.isPresent()) {
            return ownerKey.get().equals(Key.of(primary));
        }
        if (isUnmanaged(object) && FormerController.wasCreatedFor(object, primary, returned)) {
            return true;
        }
        String origin = annotationValue(object, originAnnotationKey());
        return (findControllerReference(object).isEmpty() || isOwnedBy(object, primary))
                && settings.name().equals(componentLabelValue(object))
                && (origin == null || parseResourceName(origin).equals(Resources.name(primary)));
    }

    /** Says what a user can do about an object that the resource {@linkplain #canAdopt cannot adopt}. */
    String describeRemedy(HasMetadata object, ComponentSettings settings) {
        Optional<String> owner = findPrimaryKey(object)
                .map(other -> resourceKind.describe(other.namespace(), other.name()))
                .or(() -> findControllerReference(object).map(other -> other.getKind() + " " + other.getName()));
        if (owner.isPresent()) {
            return "it belongs to %s, so choose another name".formatted(owner.get());
        }
        String command = "kubectl label %s --overwrite %s=%s %s"
                .formatted(
                        kubectlArguments(object),
                        componentLabelKey(),
                        settings.name(),
                        FieldManagers.ADMINISTRATOR_OPTION);
        return annotationValue(object, originAnnotationKey()) == null
                ? "choose another name, or have it adopted: " + command
                : "choose another name, or remove its annotation %s and have it adopted: %s"
                        .formatted(originAnnotationKey(), command);
    }

    private static String kubectlArguments(HasMetadata object) {
        Key key = Key.of(object);
        return object.getFullResourceName() + " " + key.name()
                + (key.namespace() == null ? "" : " -n " + key.namespace());
    }

    /** Returns whether the operator may delete an object of the resource in order to replace it. */
    public boolean isReplaceable(HasMetadata object, HasMetadata resource) {
        return isOwnedBy(object, resource);
    }

    /** Returns whether this operator has neither created nor adopted the object. A user may have set the label. */
    boolean isUnmanaged(HasMetadata object) {
        return annotationValue(object, originAnnotationKey()) == null
                && !isTrackedByAnnotation(object)
                && (componentLabelValue(object) == null
                        || findPrimaryReference(object).isEmpty());
    }

    /** Returns whether the object's controller owner reference points to this instance of the resource. */
    public boolean isOwnedBy(HasMetadata object, HasMetadata owner) {
        return findPrimaryReference(object)
                .filter(it -> it.getUid().equals(owner.getMetadata().getUid()))
                .isPresent();
    }

    /** Whether the object was created without an owner reference, so that garbage collection does not delete it. */
    public boolean isTrackedByAnnotation(HasMetadata object) {
        return annotationValue(object, primaryAnnotationKey()) != null;
    }

    /**
     * Returns whether the object must be kept even if it is not desired. An unowned object without an origin annotation
     * was created before {@code keep} was recorded. It counts as kept, unless its method still exists and would also
     * have created it unowned without {@code keep}.
     *
     * @param settings the settings of the method that currently returns such objects; null if there is none
     */
    public boolean isRetained(HasMetadata object, @Nullable ComponentSettings settings) {
        if ("true".equals(annotationValue(object, keepAnnotationKey())) || (settings != null && settings.keep())) {
            return true;
        }
        return isTrackedByAnnotation(object)
                && annotationValue(object, originAnnotationKey()) == null
                && (settings == null || settings.isOwned());
    }

    /** Returns whether the object belongs to a deleted resource of the same name and awaits garbage collection. */
    boolean isOwnedByDeletedResource(HasMetadata object, HasMetadata primary) {
        return findPrimaryReference(object).isPresent() && !isOwnedBy(object, primary);
    }

    /** Returns the labels that an object should have. */
    Map<String, String> desiredLabels(HasMetadata primary, ComponentSettings settings) {
        return Map.of(componentLabelKey(), settings.name());
    }

    /**
     * Returns the annotations that an object should have, with a null value for those that it must not have.
     *
     * @param existing the existing object, if any. An owned object is not updated only to add an origin, because pod
     *     templates may contain its version or checksum.
     */
    Map<String, @Nullable String> desiredAnnotations(
            Key object, HasMetadata primary, ComponentSettings settings, @Nullable HasMetadata existing) {
        boolean unchanged = settings.isOwned()
                && existing != null
                && isOwnedBy(existing, primary)
                && annotationValue(existing, originAnnotationKey()) == null;
        Map<String, @Nullable String> annotations = new LinkedHashMap<>();
        annotations.put(
                primaryAnnotationKey(),
                settings.isOwned() ? null : Key.of(primary).toString());
        annotations.put(keepAnnotationKey(), settings.keep() ? "true" : null);
        annotations.put(
                originAnnotationKey(),
                unchanged ? null : formatOrigin(Resources.name(primary), object, settings.isOwned()));
        annotations.put(
                ownerDigestAnnotationKey(),
                !settings.isOwned() && isInOtherNamespace(object, Key.of(primary))
                        ? ownerDigest(object, primary)
                        : null);
        return annotations;
    }

    public ObjectNode ownerReferenceTo(HasMetadata owner) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", resourceKind.apiVersion())
                .put("kind", resourceKind.name())
                .put("name", Resources.name(owner))
                .put("uid", owner.getMetadata().getUid())
                .put("controller", true)
                .put("blockOwnerDeletion", true);
    }

    /** Returns whether a returned owner reference means the resource, even if it lacks the UID or has an earlier one. */
    boolean refersTo(JsonNode reference, HasMetadata resource) {
        return reference.path("uid").asText().equals(resource.getMetadata().getUid())
                || (reference.path("kind").asText().equals(resourceKind.name())
                        && reference.path("name").asText().equals(Resources.name(resource))
                        && parseGroup(reference.path("apiVersion").asText())
                                .equals(parseGroup(resourceKind.apiVersion())));
    }

    @Nullable
    String componentLabelValue(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? null : labels.get(componentLabelKey());
    }

    static @Nullable String annotationValue(HasMetadata object, String name) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null ? null : annotations.get(name);
    }

    static List<OwnerReference> ownerReferences(HasMetadata object) {
        return object.getMetadata() == null
                ? List.of()
                : Objects.requireNonNullElse(object.getMetadata().getOwnerReferences(), List.of());
    }

    /**
     * Builds the origin annotation. It omits a namespace that always equals the resource's, so that both can be
     * restored into another namespace.
     */
    private String formatOrigin(String resourceName, Key object, boolean owned) {
        return resourceName + "/" + (owned && resourceKind.namespaced() ? object.name() : object.toString());
    }

    private static String parseResourceName(String origin) {
        return origin.substring(0, Math.max(0, origin.indexOf('/')));
    }

    static Optional<OwnerReference> findControllerReference(HasMetadata object) {
        return ownerReferences(object).stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    private Optional<OwnerReference> findPrimaryReference(HasMetadata object) {
        return findControllerReference(object)
                .filter(owner -> owner.getKind().equals(resourceKind.name())
                        && parseGroup(owner.getApiVersion()).equals(parseGroup(resourceKind.apiVersion())));
    }

    private static String parseGroup(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }
}
