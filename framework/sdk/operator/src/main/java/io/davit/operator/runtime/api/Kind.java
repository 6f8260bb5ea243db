package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes kind and its REST mapping.
 *
 * @param type the Java class of its objects
 * @param apiVersion such as {@code apps/v1}
 * @param name such as {@code Deployment}
 * @param plural such as {@code deployments}
 */
public record Kind<T extends HasMetadata>(
        Class<T> type, String apiVersion, String name, String plural, boolean namespaced) {

    /** Caches the result of reading each class's annotations. */
    private static final ClassValue<Kind<?>> KIND_BY_CLASS = new ClassValue<>() {
        @Override
        protected Kind<?> computeValue(Class<?> type) {
            return introspect(type.asSubclass(HasMetadata.class));
        }
    };

    @SuppressWarnings("unchecked") // it was read from this class
    public static <T extends HasMetadata> Kind<T> of(Class<T> type) {
        return (Kind<T>) KIND_BY_CLASS.get(type);
    }

    private static <T extends HasMetadata> Kind<T> introspect(Class<T> type) {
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

    /** Returns the collection path for a namespace, or for all namespaces if it is null. */
    public String path(@Nullable String namespace) {
        String root = apiVersion.contains("/") ? "/apis/" + apiVersion : "/api/" + apiVersion;
        return root + (namespaced && namespace != null ? "/namespaces/" + PathSegment.encode(namespace) : "") + "/"
                + plural;
    }

    /** The path of one object, such as {@code /apis/apps/v1/namespaces/default/deployments/web}. */
    public String path(@Nullable String namespace, String objectName) {
        return path(namespace) + "/" + PathSegment.encode(objectName);
    }

    /** Formats an object reference for messages, such as {@code Deployment default/web}. */
    public String describe(@Nullable String namespace, String object) {
        return name + " " + (namespace == null || !namespaced ? "" : namespace + "/") + object;
    }

    /** Formats an object reference for messages, such as {@code Deployment default/web}. */
    public static String describe(HasMetadata object) {
        return of(object)
                .describe(
                        object.getMetadata().getNamespace(),
                        object.getMetadata().getName());
    }
}
