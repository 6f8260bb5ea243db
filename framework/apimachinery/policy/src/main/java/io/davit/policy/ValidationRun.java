package io.davit.policy;

import io.davit.cel.Budget;
import io.davit.model.error.Reason;
import io.davit.policy.ValidatingPolicy.Validation;
import io.davit.policy.Verdict.Annotation;
import io.davit.policy.Verdict.Denial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Evaluates a validating policy for one request and one parameter object. */
final class ValidationRun {

    private static final int MAX_MESSAGE_LENGTH = 5 * 1024;

    private final ValidatingPolicy policy;
    private final Function<String, @Nullable Object> names;
    private final boolean allMessages;

    /**
     * @param names resolves the CEL variables, other than the policy's own
     * @param allMessages whether to evaluate the message expressions of validations that pass
     */
    ValidationRun(ValidatingPolicy policy, Function<String, @Nullable Object> names, boolean allMessages) {
        this.policy = policy;
        this.names = names;
        this.allMessages = allMessages;
    }

    Verdict evaluate() {
        List<Denial> denials;
        try {
            denials = validate();
        } catch (BudgetExceededException e) {
            return failed(BudgetExceededException.MESSAGE);
        }
        List<Annotation> annotations = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        ExpressionEvaluator evaluator = new ExpressionEvaluator(names, policy.variables(), Budget.perObject());
        try {
            for (ValidatingPolicy.Annotation each : policy.annotations()) {
                switch (evaluator.evaluate(each.value())) {
                    case ExpressionResult.Is is -> {
                        String text = is.value().text();
                        if (text != null && !text.isBlank()) {
                            annotations.add(new Annotation(each.key(), text.strip()));
                        }
                    }
                    case ExpressionResult.Failed failed -> failures.add(failed.reason());
                }
            }
        } catch (BudgetExceededException e) {
            return failed(BudgetExceededException.MESSAGE);
        }
        return new Verdict(denials, annotations, policy.ignoresFailures() ? List.of() : failures);
    }

    private Verdict failed(String reason) {
        return policy.ignoresFailures() ? Verdict.EMPTY : Verdict.failed(reason);
    }

    private List<Denial> validate() throws BudgetExceededException {
        Budget budget = Budget.perObject();
        ExpressionEvaluator evaluator = new ExpressionEvaluator(names, policy.variables(), budget);
        List<ExpressionResult> outcomes = new ArrayList<>();
        for (Validation validation : policy.validations()) {
            outcomes.add(evaluator.evaluate(validation.expression()));
        }
        List<String> messages = new ArrayList<>();
        String messagesFailed = messages(outcomes, messages, budget);
        List<Denial> denials = new ArrayList<>();
        for (int i = 0; i < outcomes.size(); i++) {
            Validation validation = policy.validations().get(i);
            switch (outcomes.get(i)) {
                case ExpressionResult.Failed failed -> deny(denials, i, failed.reason());
                case ExpressionResult.Is is -> {
                    if (!messagesFailed.isEmpty()) {
                        deny(denials, i, "failed messageExpression: " + messagesFailed);
                    } else if (!is.value().isTrue()) {
                        denials.add(new Denial(i, message(validation, messages.get(i)), validation.reason()));
                    }
                }
            }
        }
        return denials;
    }

    private void deny(List<Denial> denials, int index, String reason) {
        if (!policy.ignoresFailures()) {
            denials.add(new Denial(index, reason, Reason.INVALID));
        }
    }

    /**
     * Evaluates the message expressions. Kubernetes evaluates all, so their cost counts even if every validation passes.
     *
     * @param messages receives one string per validation, which is empty if it has no message
     * @return the reason for aborting, or an empty string
     */
    private String messages(List<ExpressionResult> outcomes, List<String> messages, Budget budget) {
        ExpressionEvaluator evaluator = new ExpressionEvaluator(names, policy.variables(), budget);
        try {
            for (int i = 0; i < outcomes.size(); i++) {
                boolean passed = outcomes.get(i) instanceof ExpressionResult.Is outcome
                        && outcome.value().isTrue();
                PolicyExpression expression = passed && !allMessages
                        ? null
                        : policy.validations().get(i).messageExpression();
                String text = expression != null && evaluator.evaluate(expression) instanceof ExpressionResult.Is is
                        ? is.value().text()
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
    private static String message(Validation validation, String computed) {
        String message = computed.strip();
        if (message.indexOf('\n') >= 0 || message.getBytes(StandardCharsets.UTF_8).length > MAX_MESSAGE_LENGTH) {
            message = "";
        }
        if (message.isEmpty()) {
            message = validation.message().strip();
        }
        return message.isEmpty() ? "failed expression: " + validation.text().strip() : message;
    }
}
