package io.davit.policy;

import io.davit.cel.Budget;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An additional expression over the variables of a validating policy, which does not affect the policy's decision. */
public final class PolicyQuery {

    private final PolicyExpression expression;

    public PolicyQuery(ObjectNode policy, String expression) {
        JsonNode spec = policy.path("spec");
        PolicyCompiler compiler = PolicyCompiler.forValidatingPolicy(spec.hasNonNull("paramKind"), true);
        ValidatingPolicy.compileVariables(spec, compiler);
        this.expression = compiler.compileVariable("query", expression);
    }

    /** Returns empty if the evaluation fails or exceeds the cost budget. */
    public Optional<JsonNode> evaluate(PolicyInvocation.Ready<ValidatingPolicy> invocation, PolicyRequest request) {
        ExpressionEvaluator evaluator = new ExpressionEvaluator(
                invocation.activation(request), invocation.policy().variables(), Budget.perObject());
        try {
            return evaluator.evaluate(expression) instanceof ExpressionResult.Success success
                    ? Optional.of(success.value().toJson())
                    : Optional.empty();
        } catch (BudgetExceededException e) {
            return Optional.empty();
        }
    }
}
