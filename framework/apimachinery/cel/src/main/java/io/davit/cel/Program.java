package io.davit.cel;

import io.davit.cel.evaluate.Plan;
import io.davit.cel.value.Failure;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.Null;
import io.davit.cel.value.Opaque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A compiled, thread-safe expression. */
public final class Program {

    private final Plan plan;
    private final Map<String, Type> variableTypes;

    Program(Plan plan, Map<String, Type> variableTypes) {
        this.plan = plan;
        this.variableTypes = variableTypes;
    }

    /**
     * Returns the variables that the expression references. A rule that references {@code oldSelf} is a transition
     * rule.
     */
    public Set<String> variables() {
        return Set.copyOf(plan.variables());
    }

    /**
     * Evaluates the expression. A variable is JSON (read in place as its declared type), a {@link Value}, a boolean,
     * long, double or string, {@link Fields}, a {@link MapValue}, an {@link Authorizer}, a {@link ResourceCheck}, an {@link Optional} of
     * these, or null for JSON null. A variable that is not in the map is missing.
     */
    public Outcome evaluate(Map<String, ?> variables, Budget budget) {
        return evaluate(
                name -> {
                    Object value = variables.get(name);
                    return value == null && variables.containsKey(name) ? Null.NULL : value;
                },
                budget);
    }

    /**
     * Evaluates the expression with lazily resolved variables. The function is called at most once per variable, and
     * returns null for a missing one.
     */
    public Outcome evaluate(Function<String, @Nullable Object> variables, Budget budget) {
        Plan.Run run =
                plan.run(name -> toCelValue(variables.apply(name), variableTypes.get(name)), budget.perCallLimit());
        boolean withinBudget = budget.spend(run.cost());
        if (!withinBudget) {
            return new Outcome.OverBudget(Outcome.Limit.TOTAL);
        }
        return switch (run) {
            case Plan.Exceeded ignored -> new Outcome.OverBudget(Outcome.Limit.CALL);
            case Plan.Done(Failure failure, long ignored) -> new Outcome.Failed(failure.message());
            case Plan.Done(Object value, long ignored) -> new Outcome.Result(new Value(value));
        };
    }

    private static @Nullable Object toCelValue(@Nullable Object input, @Nullable Type type) {
        return switch (input) {
            case null -> null;
            case JsonNode node -> type == null ? JsonValues.plain(node) : JsonValues.of(node, type);
            case Value value -> value.content();
            case Outcome.Result(Value value) -> value.content();
            case Outcome.Failed(String message) -> new Failure(message);
            case Outcome.OverBudget ignored -> new Failure(Outcome.OverBudget.STOPPED);
            case Fields fields -> new LazyFields(fields, type);
            case Optional<?> optional -> optional.map(value -> toCelValue(value, type == null ? null : type.element()));
            case Authorizer authorizer -> AuthorizerLibrary.value(authorizer);
            case ResourceCheck check -> AuthorizerLibrary.value(check);
            case Integer number -> (long) number;
            case String ignored -> input;
            case Boolean ignored -> input;
            case Long ignored -> input;
            case Double ignored -> input;
            case Null ignored -> input;
            case Opaque ignored -> input;
            case MapValue ignored -> input;
            default -> throw new IllegalArgumentException("not a CEL value: " + input.getClass());
        };
    }

    /** Adapts caller-provided {@link Fields}. */
    private static final class LazyFields extends MapValue {

        private final Fields fields;
        private final @Nullable Type type;

        LazyFields(Fields fields, @Nullable Type type) {
            this.fields = fields;
            this.type = type;
        }

        @Override
        public int size() {
            return type == null ? 0 : type.fields().size();
        }

        @Override
        public @Nullable Object find(Object key) {
            return key instanceof String name
                    ? toCelValue(fields.field(name), type == null ? null : type.field(name))
                    : null;
        }

        @Override
        public Iterable<Object> keys() {
            return type == null ? List.of() : List.copyOf(type.fields().keySet());
        }
    }
}
