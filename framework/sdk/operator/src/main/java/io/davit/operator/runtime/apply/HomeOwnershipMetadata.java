package io.davit.operator.runtime.apply;

import static io.davit.operator.runtime.apply.OwnershipMetadata.annotationValue;
import static io.davit.operator.runtime.apply.OwnershipMetadata.findControllerReference;

import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that identifies an operator's objects in the cluster of its resources: a label with the component name, and
 * a controller owner reference to the resource, or an annotation if an owner reference is not possible.
 */
public record HomeOwnershipMetadata(String operatorName, Kind<?> resourceKind) implements OwnershipMetadata {

    @Override
    public Location location() {
        return Location.HOME;
    }

    @Override
    public String componentLabelKey() {
        return operatorName + "/part";
    }

    @Override
    public String primaryAnnotationKey() {
        return operatorName + "/resource";
    }

    /**
     * The annotation {@code <operator>/owner-digest}: a hash of {@code <resource UID>/<namespace>/<name>}, on an object
     * in another namespace. Whoever can read one such object cannot derive the value for another.
     */
    private String ownerDigestAnnotationKey() {
        return operatorName + OWNER_DIGEST_SUFFIX;
    }

    /**
     * Any tenant can write the resource's name, so an object in another namespace must also prove the resource's UID. It
     * gets that proof when a method returns it.
     */
    @Override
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

    @Override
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
                : Optional.ofNullable(origin).map(HomeOwnershipMetadata::parseResourceName);
        return name.map(
                it -> new Key(resourceKind.namespaced() ? object.getMetadata().getNamespace() : null, it));
    }

    /** A component adopts an orphan, and what a {@link FormerController} has created for the resource. */
    @Override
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

    @Override
    public String describeRemedy(HasMetadata object, ComponentSettings settings) {
        Optional<String> owner = describeOwner(object);
        if (owner.isPresent()) {
            return owner.get();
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

    @Override
    public boolean isReplaceable(HasMetadata object, HasMetadata resource) {
        return isOwnedBy(object, resource);
    }

    /**
     * An unowned object without an origin annotation was created before {@code keep} was recorded. It counts as kept,
     * unless its method still exists and would also have created it unowned without {@code keep}.
     */
    @Override
    public boolean isRetained(HasMetadata object, @Nullable ComponentSettings settings) {
        if ("true".equals(annotationValue(object, keepAnnotationKey())) || (settings != null && settings.keep())) {
            return true;
        }
        return isTrackedByAnnotation(object)
                && annotationValue(object, originAnnotationKey()) == null
                && (settings == null || settings.isOwned());
    }

    @Override
    public Map<String, String> desiredLabels(HasMetadata primary, ComponentSettings settings) {
        return Map.of(componentLabelKey(), settings.name());
    }

    /** An owned object is not updated only to add an origin, because pod templates may contain its version or checksum. */
    @Override
    public Map<String, @Nullable String> desiredAnnotations(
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
}
