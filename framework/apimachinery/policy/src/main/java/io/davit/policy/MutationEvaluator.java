package io.davit.policy;

import io.davit.cel.Budget;
import io.davit.cel.Value;
import io.davit.policy.MutatingPolicy.Mutation;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Evaluates the expressions of mutations. */
public final class MutationEvaluator {

    private MutationEvaluator() {}

    /** Evaluates a mutation to an apply configuration. */
    public static ObjectNode evaluateApplyConfiguration(
            Mutation.Apply mutation, PolicyInvocation.Ready<MutatingPolicy> invocation, PolicyRequest request)
            throws MutationException {
        Value value = evaluate(mutation, invocation, request);
        if (toJson(value) instanceof ObjectNode configuration) {
            return configuration;
        }
        throw new MutationException("invalid return type: " + value.typeName());
    }

    /** Evaluates a mutation to JSON Patch operations. */
    public static ArrayNode evaluateJsonPatch(
            Mutation.Patch mutation, PolicyInvocation.Ready<MutatingPolicy> invocation, PolicyRequest request)
            throws MutationException {
        if (toJson(evaluate(mutation, invocation, request)) instanceof ArrayNode operations) {
            return operations;
        }
        throw new MutationException("type mismatch: JSONPatchType.expression should evaluate to array");
    }

    private static Value evaluate(
            Mutation mutation, PolicyInvocation.Ready<MutatingPolicy> invocation, PolicyRequest request)
            throws MutationException {
        if (mutation.expression() instanceof PolicyExpression.Invalid rejected) {
            throw new MutationException(rejected.reason());
        }
        ExpressionEvaluator evaluator = new ExpressionEvaluator(
                invocation.activation(request), invocation.policy().variables(), Budget.perObject());
        try {
            return switch (evaluator.evaluate(mutation.expression())) {
                case ExpressionResult.Success success -> success.value();
                case ExpressionResult.Failed failed -> throw new MutationException(failed.reason());
            };
        } catch (BudgetExceededException e) {
            throw new MutationException(BudgetExceededException.MESSAGE);
        }
    }

    private static JsonNode toJson(Value value) throws MutationException {
        List<String> misplaced = value.misplacedTypes();
        if (!misplaced.isEmpty()) {
            throw new MutationException("type mismatch: " + String.join("\n", misplaced));
        }
        try {
            return value.toJson();
        } catch (IllegalStateException e) {
            throw new MutationException(
                    "JSONPath valueExpression evaluated to a type that could not marshal to JSON: " + e.getMessage());
        }
    }
}
