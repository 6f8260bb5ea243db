package io.davit.operator;

import org.jspecify.annotations.Nullable;

/**
 * A reference to one object by name.
 *
 * @param namespace null for the resource's own namespace and for cluster-scoped kinds
 */
@SuppressWarnings("unused") // T specifies the kind
public record Ref<T>(@Nullable String namespace, String name) {

    public static <T> Ref<T> to(String name) {
        return new Ref<>(null, name);
    }

    public static <T> Ref<T> to(@Nullable String namespace, String name) {
        return new Ref<>(namespace, name);
    }
}
