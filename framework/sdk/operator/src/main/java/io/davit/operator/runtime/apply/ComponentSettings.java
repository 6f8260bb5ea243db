package io.davit.operator.runtime.apply;

import io.davit.operator.Desired;
import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.function.Predicate;

/**
 * The {@code @Desired} settings of one component.
 *
 * @param name empty if the resource has only one component of the kind
 * @param isOwned whether the objects have an owner reference to the resource
 */
public record ComponentSettings(
        String name,
        boolean isOwned,
        boolean anyNamespace,
        boolean keep,
        boolean recreate,
        boolean once,
        Desired.Cascade cascade) {

    public static ComponentSettings of(OperatorPlan plan, Step step) {
        Desired desired = step.desiredAnnotation();
        return new ComponentSettings(
                desired.value(),
                plan.hasOwnerReference(step),
                desired.anyNamespace() || !plan.namespaced(),
                desired.keep(),
                desired.recreate() || desired.once(),
                desired.once(),
                desired.once() && desired.cascade() == Desired.Cascade.AUTO
                        ? Desired.Cascade.FOREGROUND
                        : desired.cascade());
    }

    /**
     * Returns the key that a returned object will have.
     *
     * @param exists tests whether the resource has an object with a key; an existing object keeps a default name that
     *     was not shortened for its kind
     */
    public Key resolveKey(HasMetadata object, HasMetadata resource, Predicate<Key> exists) {
        ObjectMeta metadata = object.getMetadata() == null ? new ObjectMeta() : object.getMetadata();
        String effectiveNamespace =
                metadata.getNamespace() == null ? resource.getMetadata().getNamespace() : metadata.getNamespace();
        String namespace = OperatorPlan.isNamespaced(object.getClass()) ? effectiveNamespace : null;
        if (metadata.getName() != null) {
            return new Key(namespace, metadata.getName());
        }
        Key shortenedKey = new Key(namespace, Resources.name(resource, name, object.getClass()));
        Key unshortenedKey =
                new Key(namespace, name.isEmpty() ? Resources.name(resource) : Resources.name(resource, name));
        return unshortenedKey.equals(shortenedKey) || exists.test(unshortenedKey) ? unshortenedKey : shortenedKey;
    }

    public ComponentSettings withRecreation(boolean enabled, Desired.Cascade propagation) {
        return new ComponentSettings(name, isOwned, anyNamespace, keep, enabled, once, propagation);
    }
}
