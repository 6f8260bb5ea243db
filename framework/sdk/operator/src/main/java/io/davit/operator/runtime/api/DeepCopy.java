package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Copies cached objects, so that an operator method cannot modify the shared cache through its arguments. */
public final class DeepCopy {

    private DeepCopy() {}

    /**
     * Returns a copy, or the object itself if it is {@link Unreadable} or its class does not round-trip through JSON.
     */
    public static <T extends HasMetadata> T copy(ApiClient api, T object) {
        if (Unreadable.findMarker(object).isPresent()) {
            return object;
        }
        Optional<T> plain = object.getMetadata() instanceof ObservedMeta ? PlainCopy.of(object) : Optional.empty();
        return plain.orElseGet(() -> copyThroughJson(api, object));
    }

    private static <T extends HasMetadata> T copyThroughJson(ApiClient api, T object) {
        T copy;
        try {
            copy = api.copy(object, Kind.of(object).type());
        } catch (IllegalArgumentException asymmetric) {
            return object;
        }
        if (object.getMetadata() instanceof ObservedMeta observed) {
            ObservedMeta.of(copy).copyBookkeepingOf(observed);
        }
        return copy;
    }

    /**
     * Copies the reconciled resource. A spec that does not equal its copy is shared instead, because its class may not
     * serialize everything that it deserializes.
     */
    @SuppressWarnings("unchecked")
    public static <T extends HasMetadata> T copyResource(ApiClient api, T resource) {
        T copy = copy(api, resource);
        if (resource instanceof CustomResource<?, ?> original) {
            CustomResource<Object, ?> custom = (CustomResource<Object, ?>) copy;
            if (!Objects.equals(original.getSpec(), custom.getSpec())) {
                custom.setSpec(original.getSpec());
            }
        }
        return copy;
    }

    /** Returns true only if a copy of a custom resource certainly still has the content of the original. */
    public static boolean isUnmodified(HasMetadata copy, HasMetadata original) {
        ObjectMeta metadata = new ObservedMeta(original.getMetadata());
        metadata.setManagedFields(List.of()); // null in the cache, and empty in a copy
        return copy instanceof CustomResource<?, ?> one
                && original instanceof CustomResource<?, ?> other
                && one.getMetadata().equals(metadata)
                && Objects.equals(one.getSpec(), other.getSpec())
                && Objects.equals(one.getStatus(), other.getStatus());
    }
}
