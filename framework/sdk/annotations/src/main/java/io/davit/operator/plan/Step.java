package io.davit.operator.plan;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Related;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A method of an operator.
 *
 * @param gives what the method returns
 * @param inputs one for each parameter, the resource first
 */
public record Step(Method method, Role role, Shape gives, List<Input> inputs) {

    public String name() {
        return method.getName();
    }

    /** The settings of a {@link Role#DESIRED} method. */
    public Desired desired() {
        return annotation(Desired.class);
    }

    /** The settings of a {@link Role#RELATED} method. */
    public Related related() {
        return annotation(Related.class);
    }

    /** The settings of an {@link Role#EXTERNAL} method. */
    public External external() {
        return annotation(External.class);
    }

    /** How often an {@link Role#EXTERNAL} method is called without a change. */
    public Duration every() {
        return Interval.parse(external().every()).orElseThrow();
    }

    /** The names of the methods whose results it takes. */
    public Stream<String> takes() {
        return inputs.stream()
                .flatMap(input -> input instanceof Input.Result given ? Stream.of(given.step()) : Stream.of());
    }

    /** Whether what it decides depends on what it gave before. */
    public boolean takesPrevious() {
        return inputs.stream().anyMatch(Input.Previous.class::isInstance);
    }

    /** Whether it takes longer than a reconcile may. */
    public boolean runsInBackground() {
        return inputs.stream().anyMatch(Input.Progress.class::isInstance);
    }

    /** Whether it needs somebody who wants to write, so that it cannot run before a reconcile. */
    public boolean isForAdmissionOnly() {
        return inputs.stream().anyMatch(Input.Asked.class::isInstance);
    }

    private <A extends Annotation> A annotation(Class<A> type) {
        return Objects.requireNonNull(method.getAnnotation(type), () -> method + " has no @" + type.getSimpleName());
    }
}
