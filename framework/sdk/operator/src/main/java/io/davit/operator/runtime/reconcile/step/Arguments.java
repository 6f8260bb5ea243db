package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of one call. Those that exist only once the call starts are represented by their {@link Input}.
 *
 * @param cause why a required input is unknown, for the methods that wait in turn
 */
public record Arguments(
        Step step,
        List<Object> values,
        Permit permit,
        @Nullable Problem cause) implements Resolution {

    public Arguments(Step step, List<Object> values, Permit permit) {
        this(step, values, permit, null);
    }

    public HasMetadata resource() {
        return (HasMetadata) values.getFirst();
    }

    public Object[] toArray() {
        return values.toArray();
    }

    /** Returns the arguments with those of one type replaced. */
    public Arguments with(Class<? extends Input> input, Object value) {
        List<Object> replaced = new ArrayList<>(values);
        for (int i = 0; i < replaced.size(); i++) {
            if (input.isInstance(step.inputs().get(i))) {
                replaced.set(i, value);
            }
        }
        return new Arguments(step, replaced, permit, cause);
    }

    public Arguments withPreviousResult(List<?> previous) {
        return with(
                Input.Previous.class,
                step.resultShape().cardinality() == Cardinality.LIST
                        ? previous
                        : previous.stream().findFirst());
    }

    /** Returns the items of the method's previous result, if it takes that. */
    public List<?> previousResult() {
        for (int i = 0; i < values.size(); i++) {
            if (step.inputs().get(i) instanceof Input.Previous) {
                return asList(values.get(i));
            }
        }
        return List.of();
    }

    /** Describes the Kubernetes objects among the arguments, by parameter name. */
    public Map<String, String> describe() {
        Map<String, String> descriptions = new LinkedHashMap<>();
        for (int i = 1; i < values.size(); i++) {
            if (describe(values.get(i)) instanceof String description) {
                descriptions.put(step.method().getParameters()[i].getName(), description);
            }
        }
        return descriptions;
    }

    private static @Nullable String describe(Object argument) {
        return switch (argument) {
            case HasMetadata object ->
                Kind.describe(object) + " " + object.getMetadata().getResourceVersion();
            case Optional<?> optional -> optional.map(each -> describe(each)).orElse("none");
            case List<?> list -> list.size() + " objects";
            default -> null;
        };
    }

    /** Returns the items of an argument or a result of any cardinality. */
    public static List<?> asList(Object value) {
        return switch (value) {
            case List<?> list -> list;
            case Optional<?> optional -> optional.stream().toList();
            default -> List.of(value);
        };
    }
}
