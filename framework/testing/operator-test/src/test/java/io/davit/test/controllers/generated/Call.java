package io.davit.test.controllers.generated;

import io.davit.operator.Outcome;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The arguments of a generated method.
 *
 * @param arguments those after the resource
 */
public record Call(Sample sample, String method, List<Object> arguments) {

    static final String VALUE_ANNOTATION = "example.com/value";

    /** Precedes the ID in the result of an account's method. An ID changes no other result. */
    static final String ID_SEPARATOR = "#";

    public Call(Sample sample, String method, Object... arguments) {
        this(sample, method, Stream.of(arguments).map(Call::withoutOutcome).toList());
    }

    private static Object withoutOutcome(Object argument) {
        return switch (argument) {
            case Outcome.Success<?> success -> success.value();
            case Outcome<?> other -> Optional.empty();
            default -> argument;
        };
    }

    Sample.Spec spec() {
        return sample.getSpec();
    }

    /** Returns the name of the method's object, or the prefix of those in a list. */
    String name() {
        return Resources.name(sample, method);
    }

    /** Returns a digest of the version and the other methods' results, so that each change reaches the later methods. */
    String value() {
        List<String> values = arguments.stream()
                .map(this::valueOf)
                .filter(it -> !it.isEmpty())
                .toList();
        return method + ":"
                + Integer.toHexString(List.of(spec().version(), values).hashCode());
    }

    /** Returns whether an {@code Optional} or an {@code Outcome} has no value. */
    boolean lacksArgument() {
        return arguments.contains(Optional.empty());
    }

    /** Returns the IDs of the accounts among the arguments, by the methods that have created them. */
    Map<String, String> idsByMethod() {
        Map<String, String> ids = new TreeMap<>();
        all(String.class)
                .forEach(text -> idIn(text).ifPresent(id -> ids.put(text.substring(0, text.indexOf(':')), id)));
        return ids;
    }

    static Optional<String> idIn(Object argument) {
        return switch (argument) {
            case Optional<?> optional -> optional.flatMap(Call::idIn);
            case String text
            when text.contains(ID_SEPARATOR) -> Optional.of(text.substring(text.indexOf(ID_SEPARATOR) + 1));
            default -> Optional.empty();
        };
    }

    <T> Stream<T> all(Class<T> type) {
        return arguments.stream()
                .flatMap(argument -> switch (argument) {
                    case Optional<?> optional -> optional.stream();
                    case List<?> list -> list.stream();
                    default -> Stream.of(argument);
                })
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** The method's own previous result has no value here, and neither have the members of a list. */
    private String valueOf(Object argument) {
        String value = switch (argument) {
            case Optional<?> optional -> optional.map(this::valueOf).orElse("");
            case HasMetadata object ->
                Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.<String, String>of())
                        .getOrDefault(VALUE_ANNOTATION, "");
            case String text -> text.replaceFirst(ID_SEPARATOR + ".*", "");
            default -> "";
        };
        return value.startsWith(method + ":") ? "" : value;
    }
}
