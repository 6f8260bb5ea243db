package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A bean that declares how two API versions of a custom resource differ. With {@code davit-webhook} on the class path,
 * it serves as the CRD's conversion webhook, whichever version is stored.
 *
 * <pre>{@code
 * @Bean FieldConversion<NoteV1, Note> versions() {
 *     return FieldConversion.between(NoteV1.class, Note.class)
 *             .rename("spec.size", "spec.replicas")
 *             .convert("spec.schedule", Schedule::parse, Schedule::toString);
 * }
 * }</pre>
 *
 * <p>All other fields are copied as they were written. A value that the other version cannot represent is kept in an
 * annotation, and restored on the way back. In a path, {@code [*]} stands for each element of a list or value of a map,
 * as in {@code spec.ports[*].name}. Instances are immutable.
 *
 * @param <O> the older version
 * @param <N> the newer version
 */
public final class FieldConversion<O extends CustomResource<?, ?>, N extends CustomResource<?, ?>> {
    private final Class<O> older;
    private final Class<N> newer;
    private final List<Rule> rules;
    private final List<String> droppedPaths;

    /**
     * A declared difference, as the framework reads it.
     *
     * @param forward null, like {@code backward}, if the value only moves
     */
    public record Rule(
            String from,
            String to,
            @Nullable Function<Object, ?> forward,
            @Nullable Function<Object, ?> backward) {
        public Rule reversed() {
            return new Rule(to, from, backward, forward);
        }
    }

    private FieldConversion(Class<O> older, Class<N> newer, List<Rule> rules, List<String> droppedPaths) {
        this.older = older;
        this.newer = newer;
        this.rules = rules;
        this.droppedPaths = droppedPaths;
    }

    /** Returns a conversion that copies every field which both versions have. */
    public static <O extends CustomResource<?, ?>, N extends CustomResource<?, ?>> FieldConversion<O, N> between(
            Class<O> older, Class<N> newer) {
        if (!CustomResource.getCRDName(older).equals(CustomResource.getCRDName(newer))
                || HasMetadata.getApiVersion(older).equals(HasMetadata.getApiVersion(newer))) {
            throw new IllegalArgumentException(
                    "%s and %s are not two versions of one kind; give them the same @Group and @Kind, and each its own @Version"
                            .formatted(older.getSimpleName(), newer.getSimpleName()));
        }
        return new FieldConversion<>(older, newer, List.of(), List.of());
    }

    /** Declares that a field has another name or parent in the newer version. */
    public FieldConversion<O, N> rename(String olderPath, String newerPath) {
        return with(new Rule(olderPath, newerPath, null, null));
    }

    /**
     * Declares that a field has another type or meaning in the newer version. The functions take and return the field's
     * Java types, must depend only on their argument, and are not called for an absent field. If one throws, the value
     * is preserved, and only its resource stalls.
     */
    public <A, B> FieldConversion<O, N> convert(String path, Function<A, B> toNewer, Function<B, A> toOlder) {
        return convert(path, path, toNewer, toOlder);
    }

    /** Declares that a field is both {@linkplain #rename renamed} and {@linkplain #convert(String, Function, Function) converted}. */
    @SuppressWarnings("unchecked") // The arguments are deserialized as the types of the fields.
    public <A, B> FieldConversion<O, N> convert(
            String olderPath, String newerPath, Function<A, B> toNewer, Function<B, A> toOlder) {
        return with(new Rule(olderPath, newerPath, (Function<Object, ?>) toNewer, (Function<Object, ?>) toOlder));
    }

    /**
     * Declares that a field of the older version has no successor, although a new field could be mistaken for one. Its
     * values are preserved with or without this declaration.
     */
    public FieldConversion<O, N> dropped(String olderPath) {
        return new FieldConversion<>(
                older,
                newer,
                rules,
                Stream.concat(droppedPaths.stream(), Stream.of(olderPath)).toList());
    }

    private FieldConversion<O, N> with(Rule rule) {
        return new FieldConversion<>(
                older, newer, Stream.concat(rules.stream(), Stream.of(rule)).toList(), droppedPaths);
    }

    public Class<O> older() {
        return older;
    }

    public Class<N> newer() {
        return newer;
    }

    /** Returns the declared differences, from the older version to the newer one. */
    public List<Rule> rules() {
        return rules;
    }

    public List<String> droppedPaths() {
        return droppedPaths;
    }
}
