package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects all objects that have the given labels, or that refer to an object.
 *
 * @param reference null to select by labels alone
 */
public record Selection<T>(
        Map<String, String> labels, @Nullable Reference<T> reference) {

    /**
     * The object to which the selected ones refer, and how they do so.
     *
     * @param reader returns a name, a list of {@link Ref}s, or null for none
     */
    public record Reference<T>(Ref<?> target, Function<? super T, ? extends @Nullable Object> reader) {}

    public Selection {
        labels = Map.copyOf(labels);
    }

    public Selection(Map<String, String> labels) {
        this(labels, null);
    }

    /** Selects all objects of the kind. */
    public static <T> Selection<T> all() {
        return new Selection<>(Map.of());
    }

    public static <T> Selection<T> labelled(Map<String, String> labels) {
        return new Selection<>(labels);
    }

    public static <T> Selection<T> labelled(String key, String value) {
        return new Selection<>(Map.of(key, value));
    }

    /**
     * Selects the objects that name the target, which is in their namespace or is cluster-scoped.
     *
     * @param name returns the name to which an object refers, or null. Its results are indexed for all resources, so it
     *     must depend only on its argument.
     */
    public static <T> Selection<T> referringTo(HasMetadata target, Function<? super T, @Nullable String> name) {
        return new Selection<>(Map.of(), new Reference<>(refTo(target), name));
    }

    /**
     * Like {@link #referringTo}, for objects that have several references, or ones to other namespaces. The latter need
     * {@link Related#anyNamespace}.
     */
    public static <T> Selection<T> withRefTo(
            HasMetadata target, Function<? super T, ? extends List<? extends Ref<?>>> references) {
        return new Selection<>(Map.of(), new Reference<>(refTo(target), references));
    }

    private static Ref<?> refTo(HasMetadata target) {
        return Ref.to(target.getMetadata().getNamespace(), target.getMetadata().getName());
    }
}
