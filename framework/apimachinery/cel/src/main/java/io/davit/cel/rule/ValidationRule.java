package io.davit.cel.rule;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An entry of {@code x-kubernetes-validations}.
 *
 * @param rule the expression, which is true for valid values
 * @param reason the error reason, or null
 * @param optionalOldSelf null if it is not set
 */
record ValidationRule(
        String rule,
        String message,
        String messageExpression,
        @Nullable String reason,
        String fieldPath,
        @Nullable Boolean optionalOldSelf) {

    /** Parses the rules of a schema, in declaration order. */
    static List<ValidationRule> parseAll(JsonNode validations) {
        List<ValidationRule> rules = new ArrayList<>();
        for (JsonNode each : validations) {
            JsonNode reason = each.path("reason");
            JsonNode optional = each.path("optionalOldSelf");
            rules.add(new ValidationRule(
                    each.path("rule").asString(""),
                    each.path("message").asString(""),
                    each.path("messageExpression").asString(""),
                    reason.isString() ? reason.stringValue() : null,
                    each.path("fieldPath").asString(""),
                    optional.isBoolean() ? optional.booleanValue() : null));
        }
        return rules;
    }

    boolean isBlank() {
        return rule.isBlank();
    }

    boolean hasOptionalOldSelf() {
        return optionalOldSelf != null && optionalOldSelf;
    }

    /** Returns the rule's name in errors: its message, or else its expression. */
    String displayName() {
        return (message.isEmpty() ? rule : message).strip();
    }

    /** Returns the message for when the rule evaluates to false. */
    String failureMessage() {
        return message.isEmpty() ? "failed rule: " + displayName() : message.strip();
    }

    /** Formats the rule as Kubernetes does in messages: its Go struct as HTML-escaped JSON. */
    String toDisplayString() {
        ObjectNode fields = Json.object()
                .put("Rule", rule)
                .put("Message", message)
                .put("MessageExpression", messageExpression)
                .put("Reason", reason)
                .put("FieldPath", fieldPath)
                .put("OptionalOldSelf", optionalOldSelf);
        return fields.toString().replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
    }
}
