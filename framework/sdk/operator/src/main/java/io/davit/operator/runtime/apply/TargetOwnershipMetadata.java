package io.davit.operator.runtime.apply;

import static io.davit.operator.runtime.apply.OwnershipMetadata.annotationValue;
import static io.davit.operator.runtime.apply.OwnershipMetadata.findControllerReference;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that identifies an operator's objects in a target. They have no owner reference, and names prove nothing
 * there, so each object has a digest of its installation, its resource's owner ID and its own key.
 *
 * <p>The keys differ from those at home, so that an installation in the target itself never sees these objects. Their
 * format must never change.
 */
public record TargetOwnershipMetadata(String operatorName, Kind<?> resourceKind, Location.InTarget location)
        implements OwnershipMetadata {

    /** A resource's annotation with its key and its UID at the time of its first write to a target. A restore keeps it. */
    public static final String OWNER_ID_SUFFIX = "/target-owner-id";

    /** A resource's annotation with the targets that hold its objects. */
    public static final String PLACEMENTS_SUFFIX = "/target-placements";

    /** A resource's annotation that proves in which mapped namespaces it has worked. */
    public static final String NAMESPACE_PROOFS_SUFFIX = "/target-namespace-proofs";

    public static String ownerIdOf(String operatorName, HasMetadata resource) {
        String recorded = annotationValue(resource, operatorName + OWNER_ID_SUFFIX);
        return recorded == null || isCopy(operatorName, resource)
                ? Key.of(resource) + "/" + resource.getMetadata().getUid()
                : recorded;
    }

    /** Returns whether the resource has the owner ID of an earlier one. */
    public boolean isRestored(HasMetadata resource) {
        return !ownerIdOf(operatorName(), resource)
                .endsWith("/" + resource.getMetadata().getUid());
    }

    /** Returns a value that only this resource and its restored versions can have, and only in this installation. */
    public String namespaceProof(String claimId, HasMetadata resource) {
        return digest(String.join(
                " ",
                Location.InTarget.canonical(location.installation()),
                claimId,
                ownerIdOf(operatorName(), resource)));
    }

    /** Returns whether the resource has the annotations of one with another name or namespace. */
    public static boolean isCopy(String operatorName, HasMetadata resource) {
        return annotationValue(resource, operatorName + OWNER_ID_SUFFIX) instanceof String recorded
                && !recorded.startsWith(Key.of(resource) + "/");
    }

    @Override
    public String componentLabelKey() {
        return operatorName() + "/target-part";
    }

    @Override
    public String primaryAnnotationKey() {
        return operatorName() + "/target-resource";
    }

    private String resourceLabelKey() {
        return operatorName() + "/target-resource-hash";
    }

    private String installationAnnotationKey() {
        return operatorName() + "/target-installation";
    }

    private String proofAnnotationKey() {
        return operatorName() + "/target-owner-digest";
    }

    /** Selects the objects that name a resource. */
    public String labelSelectorFor(Key resource) {
        return resourceLabelKey() + "=" + digest(resource.toString());
    }

    @Override
    public boolean isTrusted(HasMetadata object, HasMetadata resource) {
        return proof(installationFor(object), Key.of(object), resource)
                .equals(annotationValue(object, proofAnnotationKey()));
    }

    @Override
    public boolean isReplaceable(HasMetadata object, HasMetadata resource) {
        return isTrusted(object, resource) && !isRetained(object, null);
    }

    @Override
    public Optional<Key> findPrimaryKey(HasMetadata object) {
        return Optional.ofNullable(annotationValue(object, primaryAnnotationKey()))
                .map(Key::parse);
    }

    /**
     * Apart from its own objects, a resource adopts those that were handed over, or kept for one of its name. It may also
     * add to its mapped namespace, which exists before any method has returned it.
     */
    @Override
    public boolean canAdopt(HasMetadata object, HasMetadata primary, ComponentSettings settings, HasMetadata returned) {
        if (!findPrimaryKey(object).stream().allMatch(Key.of(primary)::equals)) {
            return false;
        }
        if (annotationValue(object, proofAnnotationKey()) == null) {
            return (settings.name().equals(componentLabelValue(object)) || isMappedNamespace(object, primary))
                    && findControllerReference(object).isEmpty();
        }
        return isTrusted(object, primary)
                || ((settings.keep() || mayBeShared(object))
                        && isRetained(object, null)
                        && installationFor(object).equals(annotationValue(object, installationAnnotationKey())));
    }

    private boolean isMappedNamespace(HasMetadata object, HasMetadata primary) {
        return object instanceof Namespace
                && object.getMetadata().getName().equals(location.namespaceOf(Key.of(primary)));
    }

    /** Returns this installation's name, in the spelling that the object has. */
    private String installationFor(@Nullable HasMetadata object) {
        String recorded = object == null ? null : annotationValue(object, installationAnnotationKey());
        return recorded != null
                        && Location.InTarget.canonical(recorded)
                                .equals(Location.InTarget.canonical(location.installation()))
                ? recorded
                : location.installation();
    }

    /** It has no command, because the owner of a resource has no access to the target. */
    @Override
    public String describeRemedy(HasMetadata object, ComponentSettings settings) {
        String remedy = "choose another name, or have an administrator of the target hand it over by ";
        if (annotationValue(object, proofAnnotationKey()) != null
                || findPrimaryKey(object).isPresent()) {
            return "it was created for another resource, %s; %sremoving its annotations %s and %s"
                    .formatted(describeCreator(object), remedy, proofAnnotationKey(), primaryAnnotationKey());
        }
        return describeOwner(object)
                .orElseGet(() -> "%ssetting its label %s=%s".formatted(remedy, componentLabelKey(), settings.name()));
    }

    /** Names the resource and the installation that an object claims. */
    public String describeCreator(HasMetadata object) {
        return "%s of the installation %s"
                .formatted(
                        findPrimaryKey(object)
                                .map(key -> resourceKind().describe(key.namespace(), key.name()))
                                .orElse("a resource"),
                        annotationValue(object, installationAnnotationKey()));
    }

    @Override
    public boolean isRetained(HasMetadata object, @Nullable ComponentSettings settings) {
        return "true".equals(annotationValue(object, keepAnnotationKey()))
                || (settings != null && settings.keep())
                || mayBeShared(object);
    }

    /** Any namespace in a target may be the one that holds the objects of all resources in some namespace. */
    private boolean mayBeShared(HasMetadata object) {
        return object instanceof Namespace && resourceKind().namespaced();
    }

    @Override
    public Map<String, String> desiredLabels(HasMetadata primary, ComponentSettings settings) {
        return new TreeMap<>(Map.of(
                componentLabelKey(),
                settings.name(),
                resourceLabelKey(),
                digest(Key.of(primary).toString())));
    }

    @Override
    public Map<String, @Nullable String> desiredAnnotations(
            Key object, HasMetadata primary, ComponentSettings settings, @Nullable HasMetadata existing) {
        Map<String, @Nullable String> annotations = new LinkedHashMap<>();
        annotations.put(primaryAnnotationKey(), Key.of(primary).toString());
        annotations.put(installationAnnotationKey(), installationFor(existing));
        annotations.put(proofAnnotationKey(), proof(installationFor(existing), object, primary));
        annotations.put(keepAnnotationKey(), settings.keep() ? "true" : null);
        return annotations;
    }

    private String proof(String installation, Key object, HasMetadata resource) {
        return digest(String.join(" ", installation, object.toString(), ownerIdOf(operatorName(), resource)));
    }

    private static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
