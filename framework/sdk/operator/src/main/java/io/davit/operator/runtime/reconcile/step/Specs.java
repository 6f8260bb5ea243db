package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.runtime.apply.InvalidResultException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import org.jspecify.annotations.Nullable;

/** Creates copies of a resource with a different spec, leaving the cached resource unchanged. */
public final class Specs {

    private Specs() {}

    /** @param method that returned the spec, for messages */
    @SuppressWarnings("unchecked")
    public static <P extends HasMetadata> P withSpec(P resource, @Nullable Object spec, String method) {
        if (spec == null) {
            throw InvalidResultException.forNull(method);
        }
        CustomResource<Object, Object> source = (CustomResource<Object, Object>) resource;
        try {
            var constructor = resource.getClass().getDeclaredConstructor();
            constructor.setAccessible(true);
            CustomResource<Object, Object> copy = (CustomResource<Object, Object>) constructor.newInstance();
            copy.setMetadata(source.getMetadata());
            copy.setSpec(spec);
            copy.setStatus(source.getStatus());
            return (P) copy;
        } catch (ReflectiveOperationException e) {
            throw new InvalidResultException("%s needs a no-argument constructor"
                    .formatted(resource.getClass().getSimpleName()));
        }
    }
}
