package io.davit.policy;

import io.davit.cel.Budget;
import io.davit.model.error.Reason;
import io.davit.policy.PolicyDecision.Annotation;
import io.davit.policy.PolicyDecision.Denial;
import io.davit.policy.ValidatingPolicy.Validation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Evaluates a validating policy for one request and one parameter object. */
final class ValidationEvaluator {

    private static final int MAX_MESSAGE_LENGTH = 5 * 1024;

    private final ValidatingPolicy policy;
    private final Function<String, @Nullable Object> activation;
    private final boolean evaluateAllMessages;

    /**
     * @param activation resolves the CEL variables, other than the policy's own
     * @param evaluateAllMessages whether to evaluate the message expressions of validations that pass
     */
    ValidationEvaluator(
            ValidatingPolicy policy, Function<String, @Nullable Object> activation, boolean evaluateAllMessages) {
        this.policy = policy;
        this.activation = activation;
        this.evaluateAllMessages = evaluateAllMessages;
    }

    PolicyDecision evaluate() {
        List<Denial> denials;
        try {
            denials = validate();
        } catch (BudgetExceededException e) {
            return applyFailurePolicy(BudgetExceededException.MESSAGE);
        }
        List<Annotation> annotations = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        ExpressionEvaluator evaluator = new ExpressionEvaluator(activation, policy.variables(), Budget.perObject());
        try {
            for (ValidatingPolicy.AuditAnnotation each : policy.auditAnnotations()) {
                switch (evaluator.evaluate(each.value())) {
                    case ExpressionResult.Success success -> {
                        String text = success.value().text();
                        if (text != null && !text.isBlank()) {
                            annotations.add(new Annotation(each.key(), text.strip()));
                        }
                    }
                    case ExpressionResult.Failed failed -> failures.add(failed.reason());
                }
            }
        } catch (BudgetExceededException e) {
            return applyFailurePolicy(BudgetExceededException.MESSAGE);
        }
        return new PolicyDecision(denials, annotations, policy.ignoresFailures() ? List.of() : failures);
    }

    private PolicyDecision applyFailurePolicy(String reason) {
        return policy.ignoresFailures() ? PolicyDecision.EMPTY : PolicyDecision.failed(reason);
    }

    private List<Denial> validate() throws BudgetExceededException {
        Budget budget = Budget.perObject();
        ExpressionEvaluator evaluator = new ExpressionEvaluator(activation, policy.variables(), budget);
        List<ExpressionResult> outcomes = new ArrayList<>();
        for (Validation validation : policy.validations()) {
            outcomes.add(evaluator.evaluate(validation.expression()));
        }
        List<String> messages = new ArrayList<>();
        String messagesFailed = evaluateMessages(outcomes, messages, budget);
        List<Denial> denials = new ArrayList<>();
        for (int i = 0; i < outcomes.size(); i++) {
            Validation validation = policy.validations().get(i);
            switch (outcomes.get(i)) {
                case ExpressionResult.Failed failed -> denyUnlessFailuresIgnored(denials, i, failed.reason());
                case ExpressionResult.Success success -> {
                    if (!messagesFailed.isEmpty()) {
                        denyUnlessFailuresIgnored(denials, i, "failed messageExpression: " + messagesFailed);
                    } else if (!success.value().isTrue()) {
                        denials.add(
                                new Denial(i, resolveMessage(validation, messages.get(i)), validation.reason(), false));
                    }
                }
            }
        }
        return denials;
    }

    private void denyUnlessFailuresIgnored(List<Denial> denials, int index, String reason) {
        if (!policy.ignoresFailures()) {
            denials.add(new Denial(index, reason, Reason.INVALID, true));
        }
    }

    /**
     * Evaluates the message expressions. Kubernetes evaluates all, so their cost counts even if every validation passes.
     *
     * @param messages receives one string per validation, which is empty if it has no message
     * @return the reason for aborting, or an empty string
     */
    private String evaluateMessages(List<ExpressionResult> outcomes, List<String> messages, Budget budget) {
        ExpressionEvaluator evaluator = new ExpressionEvaluator(activation, policy.variables(), budget);
        try {
            for (int i = 0; i < outcomes.size(); i++) {
                boolean passed = outcomes.get(i) instanceof ExpressionResult.Success outcome
                        && outcome.value().isTrue();
                PolicyExpression expression = passed && !evaluateAllMessages
                        ? null
                        : policy.validations().get(i).messageExpression();
                String text =
                        expression != null && evaluator.evaluate(expression) instanceof ExpressionResult.Success success
                                ? success.value().text()
                                : null;
                messages.add(text == null ? "" : text);
            }
            return "";
        } catch (BudgetExceededException e) {
            return BudgetExceededException.MESSAGE;
        }
    }

    /**
     * Returns the computed message if it is a single line within the length limit, or else the static message, or else
     * the expression.
     */
    private static String resolveMessage(Validation validation, String computed) {
        String message = computed.strip();
        if (message.indexOf('\n') >= 0 || message.getBytes(StandardCharsets.UTF_8).length > MAX_MESSAGE_LENGTH) {
            message = "";
        }
        if (message.isEmpty()) {
            message = validation.message().strip();
        }
        return message.isEmpty() ? "failed expression: " + validation.source().strip() : message;
    }
}
