package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that identifies an operator's objects. Each kind of {@link Location} has its own rules for the labels and
 * annotations that an object gets, and for what they prove.
 *
 * <p>The label and annotation keys are prefixed with the operator's name. Their format must never change, because
 * objects keep them across releases.
 */
public sealed interface OwnershipMetadata permits HomeOwnershipMetadata, TargetOwnershipMetadata {

    String OWNER_DIGEST_SUFFIX = "/owner-digest";

    String operatorName();

    Kind<?> resourceKind();

    Location location();

    /** The label with the component name, which is empty if the resource has only one object of the kind. */
    String componentLabelKey();

    /** The annotation that names the resource: {@code <namespace>/<name>}. */
    String primaryAnnotationKey();

    /** Returns the labels that an object should have. */
    Map<String, String> desiredLabels(HasMetadata primary, ComponentSettings settings);

    /**
     * Returns the annotations that an object should have, with a null value for those that it must not have.
     *
     * @param existing the existing object, if any
     */
    Map<String, @Nullable String> desiredAnnotations(
            Key object, HasMetadata primary, ComponentSettings settings, @Nullable HasMetadata existing);

    /** Returns the resource that an object's metadata names; see {@link #isTrusted}. */
    Optional<Key> findPrimaryKey(HasMetadata object);

    /** Returns whether an object that names the resource may be believed. */
    boolean isTrusted(HasMetadata object, HasMetadata resource);

    /**
     * Returns whether the object belongs to the resource, or the resource may adopt it.
     *
     * @param returned the object as the method has returned it
     */
    boolean canAdopt(HasMetadata object, HasMetadata primary, ComponentSettings settings, HasMetadata returned);

    /** Says what a user can do about an object that the resource {@linkplain #canAdopt cannot adopt}. */
    String describeRemedy(HasMetadata object, ComponentSettings settings);

    /** Returns whether the operator may delete an object of the resource in order to replace it. */
    boolean isReplaceable(HasMetadata object, HasMetadata resource);

    /**
     * Returns whether the object must be kept even if it is not desired.
     *
     * @param settings the settings of the method that currently returns such objects; null if there is none
     */
    boolean isRetained(HasMetadata object, @Nullable ComponentSettings settings);

    /** The annotation {@code <operator>/keep}: the operator never deletes this object as undesired. */
    default String keepAnnotationKey() {
        return operatorName() + "/keep";
    }

    /**
     * The annotation {@code <operator>/origin}: {@code <resource name>/<object>}. It identifies the resource after the owner reference is lost.
     * It names the object too, so that a copy under another name is not taken for a dependent.
     */
    default String originAnnotationKey() {
        return operatorName() + "/origin";
    }

    /** Selects the objects of this operator. */
    default String labelSelector() {
        return componentLabelKey();
    }

    default String componentNameOf(HasMetadata object) {
        return Objects.requireNonNullElse(componentLabelValue(object), "");
    }

    default @Nullable String componentLabelValue(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? null : labels.get(componentLabelKey());
    }

    /** Returns whether this operator has neither created nor adopted the object. A user may have set the label. */
    default boolean isUnmanaged(HasMetadata object) {
        return annotationValue(object, originAnnotationKey()) == null
                && !isTrackedByAnnotation(object)
                && (componentLabelValue(object) == null
                        || findPrimaryReference(object).isEmpty());
    }

    /** Returns whether the object's controller owner reference points to this instance of the resource. */
    default boolean isOwnedBy(HasMetadata object, HasMetadata owner) {
        return findPrimaryReference(object)
                .filter(it -> it.getUid().equals(owner.getMetadata().getUid()))
                .isPresent();
    }

    /** Whether the object was created without an owner reference, so that garbage collection does not delete it. */
    default boolean isTrackedByAnnotation(HasMetadata object) {
        return annotationValue(object, primaryAnnotationKey()) != null;
    }

    /** Returns whether the object belongs to a deleted resource of the same name and awaits garbage collection. */
    default boolean isOwnedByDeletedResource(HasMetadata object, HasMetadata primary) {
        return findPrimaryReference(object).isPresent() && !isOwnedBy(object, primary);
    }

    /** Says whom an object belongs to, if it names a resource or has a controller. */
    default Optional<String> describeOwner(HasMetadata object) {
        return findPrimaryKey(object)
                .map(other -> resourceKind().describe(other.namespace(), other.name()))
                .or(() -> findControllerReference(object).map(other -> other.getKind() + " " + other.getName()))
                .map("it belongs to %s, so choose another name"::formatted);
    }

    default ObjectNode ownerReferenceTo(HasMetadata owner) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", resourceKind().apiVersion())
                .put("kind", resourceKind().name())
                .put("name", Resources.name(owner))
                .put("uid", owner.getMetadata().getUid())
                .put("controller", true)
                .put("blockOwnerDeletion", true);
    }

    /** Returns whether a returned owner reference means the resource, even if it lacks the UID or has an earlier one. */
    default boolean refersTo(JsonNode reference, HasMetadata resource) {
        return reference.path("uid").asText().equals(resource.getMetadata().getUid())
                || (reference.path("kind").asText().equals(resourceKind().name())
                        && reference.path("name").asText().equals(Resources.name(resource))
                        && parseGroup(reference.path("apiVersion").asText())
                                .equals(parseGroup(resourceKind().apiVersion())));
    }

    default Optional<OwnerReference> findPrimaryReference(HasMetadata object) {
        return findControllerReference(object)
                .filter(owner -> owner.getKind().equals(resourceKind().name())
                        && parseGroup(owner.getApiVersion())
                                .equals(parseGroup(resourceKind().apiVersion())));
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

    static Optional<OwnerReference> findControllerReference(HasMetadata object) {
        return ownerReferences(object).stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    private static String parseGroup(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }
}
