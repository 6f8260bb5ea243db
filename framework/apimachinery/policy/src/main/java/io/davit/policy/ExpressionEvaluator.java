package io.davit.policy;

import io.davit.cel.Budget;
import io.davit.cel.Outcome;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Evaluates expressions of a policy that share one cost budget. */
final class ExpressionEvaluator {

    private final PolicyVariables variables;
    private final Budget budget;

    /**
     * @param activation resolves the CEL variables, other than the policy's own
     */
    ExpressionEvaluator(
            Function<String, @Nullable Object> activation, Map<String, PolicyExpression> variables, Budget budget) {
        this.variables = new PolicyVariables(variables, activation, budget);
        this.budget = budget;
    }

    /** Evaluates an expression to a value or an error. */
    ExpressionResult evaluate(PolicyExpression expression) throws BudgetExceededException {
        return switch (expression) {
            case PolicyExpression.Invalid rejected ->
                new ExpressionResult.Failed("compilation error: " + rejected.reason());
            case PolicyExpression.Compiled compiled -> evaluate(compiled);
        };
    }

    private ExpressionResult evaluate(PolicyExpression.Compiled expression) throws BudgetExceededException {
        return switch (expression.program().evaluate(variables::resolve, budget)) {
            case Outcome.Result result -> new ExpressionResult.Success(result.value());
            case Outcome.Failed failed -> evaluationError(expression, failed.message());
            case Outcome.OverBudget e -> {
                if (e.limit() == Outcome.Limit.TOTAL) {
                    throw new BudgetExceededException();
                }
                yield evaluationError(expression, Outcome.OverBudget.STOPPED);
            }
        };
    }

    private static ExpressionResult evaluationError(PolicyExpression.Compiled expression, String reason) {
        return new ExpressionResult.Failed("expression '" + expression.source() + "' resulted in error: " + reason);
    }
}
