package io.davit.policy;

import io.davit.cel.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a policy's match conditions.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#matching-requests-matchconditions">Match conditions</a>
 */
public sealed interface MatchConditionResult {

    /** All conditions are true, or there are none. */
    record Matched() implements MatchConditionResult {}

    /** A condition is false, so the policy is skipped. */
    record NotMatched() implements MatchConditionResult {}

    /** No condition is false, but some failed to evaluate. */
    record Failed(String reason) implements MatchConditionResult {}

    static MatchConditionResult evaluate(
            List<PolicyExpression> conditions,
            Map<String, PolicyExpression> variables,
            Function<String, @Nullable Object> activation) {
        if (conditions.isEmpty()) {
            return new Matched();
        }
        ExpressionEvaluator evaluator = new ExpressionEvaluator(activation, variables, Budget.matchConditions());
        List<ExpressionResult> outcomes = new ArrayList<>();
        try {
            for (PolicyExpression condition : conditions) {
                outcomes.add(evaluator.evaluate(condition));
            }
        } catch (BudgetExceededException e) {
            return new Failed(BudgetExceededException.MESSAGE);
        }
        List<String> failures = new ArrayList<>();
        for (ExpressionResult outcome : outcomes) {
            switch (outcome) {
                case ExpressionResult.Failed failed -> failures.add(failed.reason());
                case ExpressionResult.Success success -> {
                    if (!success.value().isTrue()) {
                        return new NotMatched();
                    }
                }
            }
        }
        return failures.isEmpty() ? new Matched() : new Failed(formatFailures(failures));
    }

    private static String formatFailures(List<String> failures) {
        List<String> different = failures.stream().distinct().toList();
        return different.size() == 1 ? different.getFirst() : "[" + String.join(", ", different) + "]";
    }
}
