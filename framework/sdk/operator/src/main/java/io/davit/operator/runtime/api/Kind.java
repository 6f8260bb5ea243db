package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import org.jspecify.annotations.Nullable;

/**
 * A kind as the API server knows it.
 *
 * @param type the class of its objects
 * @param apiVersion such as {@code apps/v1}
 * @param name such as {@code Deployment}
 * @param plural such as {@code deployments}
 */
public record Kind<T extends HasMetadata>(
        Class<T> type, String apiVersion, String name, String plural, boolean namespaced) {

    /** What a class says of itself is read once. */
    private static final ClassValue<Kind<?>> KNOWN = new ClassValue<>() {
        @Override
        protected Kind<?> computeValue(Class<?> type) {
            return read(type.asSubclass(HasMetadata.class));
        }
    };

    @SuppressWarnings("unchecked") // it was read from this class
    public static <T extends HasMetadata> Kind<T> of(Class<T> type) {
        return (Kind<T>) KNOWN.get(type);
    }

    private static <T extends HasMetadata> Kind<T> read(Class<T> type) {
        return new Kind<>(
                type,
                HasMetadata.getApiVersion(type),
                HasMetadata.getKind(type),
                HasMetadata.getPlural(type),
                Namespaced.class.isAssignableFrom(type));
    }

    /** The kind of this object. */
    @SuppressWarnings("unchecked")
    public static <T extends HasMetadata> Kind<T> of(T object) {
        return of((Class<T>) object.getClass());
    }

    /** The path of all objects, in the namespace or, if it is null, in all. */
    public String path(@Nullable String namespace) {
        String root = apiVersion.contains("/") ? "/apis/" + apiVersion : "/api/" + apiVersion;
        return root + (namespaced && namespace != null ? "/namespaces/" + PathSegment.of(namespace) : "") + "/"
                + plural;
    }

    /** The path of one object, such as {@code /apis/apps/v1/namespaces/default/deployments/web}. */
    public String path(@Nullable String namespace, String object) {
        return path(namespace) + "/" + PathSegment.of(object);
    }

    /** As messages name an object: {@code Deployment default/web}. */
    public String describe(@Nullable String namespace, String object) {
        return name + " " + (namespace == null || !namespaced ? "" : namespace + "/") + object;
    }

    /** As messages name an object: {@code Deployment default/web}. */
    public static String describe(HasMetadata object) {
        return of(object)
                .describe(
                        object.getMetadata().getNamespace(),
                        object.getMetadata().getName());
    }
}
