package io.davit.operator.plan;

import io.davit.operator.Admission;
import io.davit.operator.Outcome;
import io.davit.operator.Progress;
import io.davit.operator.Ref;
import io.davit.operator.Selection;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.core.ResolvableType;

/**
 * The cardinality and element type of a method's result or parameter.
 *
 * @param type the type of the objects, whether they are returned or only referenced
 */
public record Shape(Cardinality cardinality, Class<?> type) {

    private static final Set<Class<?>> WRAPPER_TYPES =
            Set.of(Ref.class, Progress.class, TaskContext.class, TaskState.class, Admission.class);

    /** The cardinality: exactly one, zero or one, or any number. */
    public enum Cardinality {
        ONE,
        OPTIONAL,
        LIST
    }

    static Shape of(Type type) {
        return of(ResolvableType.forType(type));
    }

    static Shape of(ResolvableType type) {
        Class<?> container = type.toClass();
        if (!type.hasGenerics() || type.getType() instanceof Class<?>) {
            return new Shape(Cardinality.ONE, container);
        }
        ResolvableType argument = type.getGeneric(0);
        if (container == Outcome.class) {
            return of(argument);
        }
        if (container == Optional.class) {
            return new Shape(Cardinality.OPTIONAL, of(argument).type());
        }
        if (container == List.class || container == Selection.class) {
            return new Shape(Cardinality.LIST, of(argument).type());
        }
        return WRAPPER_TYPES.contains(container)
                ? new Shape(Cardinality.ONE, argument.toClass())
                : new Shape(Cardinality.ONE, container);
    }

    /** Returns the shape that can also have no object. */
    Shape orNone() {
        return cardinality == Cardinality.ONE ? new Shape(Cardinality.OPTIONAL, type) : this;
    }

    /** Returns the type as written in source code, such as {@code List<Secret>}. */
    @Override
    public String toString() {
        return switch (cardinality) {
            case ONE -> type.getSimpleName();
            case OPTIONAL -> "Optional<" + type.getSimpleName() + ">";
            case LIST -> "List<" + type.getSimpleName() + ">";
        };
    }
}
