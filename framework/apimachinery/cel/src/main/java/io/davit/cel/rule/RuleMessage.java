package io.davit.cel.rule;

import io.davit.cel.Budget;
import io.davit.cel.Outcome;
import io.davit.cel.Program;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The message of a failed rule. */
sealed interface RuleMessage {

    /** The maximum size of a {@code messageExpression} result. */
    int MAX_BYTES = 5120;

    record Resolved(String text) implements RuleMessage {}

    /** The {@code messageExpression} exceeded the cost budget. */
    record BudgetExceeded(String reason) implements RuleMessage {}

    /**
     * Returns the result of the {@code messageExpression} if there is a valid one, otherwise the rule's static message.
     */
    static RuleMessage of(CompiledRule compiled, RuleVariables variables, Budget budget) {
        Program program = compiled.messageProgram();
        if (program == null) {
            return new Resolved(compiled.rule().failureMessage());
        }
        return switch (program.evaluate(variables::getForMessageExpression, budget)) {
            case Outcome.OverBudget(Outcome.Limit limit) ->
                new BudgetExceeded(
                        switch (limit) {
                            case TOTAL ->
                                "messageExpression evaluation failed due to running out of cost budget, no further validation rules will be run";
                            case CALL ->
                                "no further validation rules will be run due to call cost exceeds limit for messageExpression: "
                                        + Json.quote(compiled.rule().messageExpression());
                        });
            case Outcome.Failed ignored -> new Resolved(compiled.rule().failureMessage());
            case Outcome.Result(var result) -> {
                String text = validMessageOrNull(result.text());
                yield new Resolved(text == null ? compiled.rule().failureMessage() : text);
            }
        };
    }

    private static @Nullable String validMessageOrNull(@Nullable String text) {
        String trimmed = text == null ? "" : text.strip();
        boolean fits = !trimmed.isEmpty()
                && trimmed.indexOf('\n') < 0
                && trimmed.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
        return fits ? trimmed : null;
    }
}
