package io.davit.test.controllers.generated;

import io.davit.operator.Outcome;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of a generated method.
 *
 * @param arguments those after the resource
 */
public record Call(Sample sample, String method, List<Object> arguments) {

    static final String VALUE_ANNOTATION = "example.com/value";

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
            case String text -> text;
            default -> "";
        };
        return value.startsWith(method + ":") ? "" : value;
    }
}
