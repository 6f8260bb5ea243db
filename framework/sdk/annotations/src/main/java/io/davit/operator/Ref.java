package io.davit.operator;

import org.jspecify.annotations.Nullable;

/**
 * One object by name.
 *
 * @param namespace null for the resource's own, and for kinds without namespaces
 */
@SuppressWarnings("unused") // T tells the kind
public record Ref<T>(@Nullable String namespace, String name) {

    public static <T> Ref<T> to(String name) {
        return new Ref<>(null, name);
    }

    public static <T> Ref<T> to(@Nullable String namespace, String name) {
        return new Ref<>(namespace, name);
    }
}
