package io.davit.policy;

import io.davit.cel.Budget;
import io.davit.cel.Fields;
import io.davit.cel.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@code variables} of a policy during one evaluation. Each is computed at its first use, and its cost counts for the expression that uses it.
 */
final class PolicyVariables implements Fields {

    private final Map<String, PolicyExpression> expressions;
    private final Function<String, @Nullable Object> activation;
    private final Budget budget;
    private final Map<String, Outcome> cachedOutcomes = new HashMap<>();

    /**
     * @param activation resolves the other CEL variables that the expressions can use
     */
    PolicyVariables(
            Map<String, PolicyExpression> expressions, Function<String, @Nullable Object> activation, Budget budget) {
        this.expressions = expressions;
        this.activation = activation;
        this.budget = budget;
    }

    /** Resolves a name in the policy's expressions; returns null if it is unknown. */
    @Nullable
    Object resolve(String name) {
        return name.equals("variables") ? this : activation.apply(name);
    }

    @Override
    public @Nullable Object field(String name) {
        PolicyExpression expression = expressions.get(name);
        if (expression == null) {
            return null;
        }
        Outcome cached = cachedOutcomes.get(name);
        if (cached == null) {
            cached = evaluateVariable(name, expression);
            cachedOutcomes.put(name, cached);
        }
        return cached;
    }

    private Outcome evaluateVariable(String name, PolicyExpression expression) {
        return switch (expression) {
            case PolicyExpression.Invalid rejected -> variableError(name, "compile", rejected.reason());
            case PolicyExpression.Compiled compiled ->
                switch (compiled.program().evaluate(this::resolve, budget)) {
                    case Outcome.Result result -> result;
                    case Outcome.Failed failed -> variableError(name, "evaluate", failed.message());
                    case Outcome.OverBudget e -> variableError(name, "evaluate", Outcome.OverBudget.STOPPED);
                };
        };
    }

    private static Outcome variableError(String name, String action, String reason) {
        return new Outcome.Failed("composited variable \"" + name + "\" fails to " + action + ": " + reason);
    }
}
