package io.davit.operator.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The namespace and name of an object.
 *
 * @param namespace null for cluster-scoped kinds
 */
public record Key(@Nullable String namespace, String name) {

    public static Key of(HasMetadata object) {
        return new Key(object.getMetadata().getNamespace(), object.getMetadata().getName());
    }

    /** Parses the format of {@link #toString}. */
    public static Key parse(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? new Key(null, text) : new Key(text.substring(0, slash), text.substring(slash + 1));
    }

    @Override
    public String toString() {
        return namespace == null ? name : namespace + "/" + name;
    }
}
