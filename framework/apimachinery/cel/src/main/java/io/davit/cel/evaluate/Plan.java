package io.davit.cel.evaluate;

import dev.cel.common.CelAbstractSyntaxTree;
import io.davit.cel.library.Function;
import io.davit.cel.value.Failure;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An executable form of a checked expression. It is reusable and thread-safe. */
public final class Plan {

    /** The result of an evaluation. */
    public sealed interface Run {
        long cost();
    }

    /** The evaluation completed with a value, which may be a {@link Failure}. */
    public record Done(Object value, long cost) implements Run {}

    /** The cost limit was exceeded. */
    public record Exceeded(String message, long cost) implements Run {}

    private final Step root;
    private final List<String> variables;
    private final int localCount;

    Plan(Step root, List<String> variables, int localCount) {
        this.root = root;
        this.variables = variables;
        this.localCount = localCount;
    }

    /**
     * Plans a checked expression.
     *
     * @param objects returns the constructor for a type that the expression instantiates
     * @return a {@link Plan}, or a {@link Failure} if a constant is invalid
     */
    public static Object of(
            CelAbstractSyntaxTree ast,
            java.util.function.Function<String, @Nullable Function> functions,
            java.util.function.Function<String, java.util.function.Function<Map<String, Object>, Object>> objects) {
        try {
            return new Planner(ast, functions, objects).plan();
        } catch (Planner.PlanningException e) {
            return new Failure(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the variables that the expression references. */
    public List<String> variables() {
        return variables;
    }

    /** Evaluates the expression. A variable whose value is null counts as missing. */
    public Run run(java.util.function.Function<String, @Nullable Object> values, long limit) {
        Evaluation evaluation = new Evaluation(values, variables.size(), localCount, limit);
        try {
            return new Done(root.eval(evaluation), evaluation.cost());
        } catch (Evaluation.CostExceededException e) {
            return new Exceeded(String.valueOf(e.getMessage()), evaluation.cost());
        }
    }
}
