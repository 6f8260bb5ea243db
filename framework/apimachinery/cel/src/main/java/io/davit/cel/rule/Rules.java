package io.davit.cel.rule;

import io.davit.cel.Budget;
import io.davit.cel.Escaping;
import io.davit.cel.Outcome;
import io.davit.cel.Program;
import io.davit.cel.Type;
import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.schema.Correlation;
import io.davit.schema.OldElements;
import io.davit.schema.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The compiled, thread-safe validation rules of a schema and its descendants.
 *
 * <p>Rules are not evaluated for null or absent values. A transition rule is evaluated only if there is an old value,
 * unless it sets {@code optionalOldSelf}. All rules of one object share a cost budget.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules">Validation
 *     rules</a>
 */
public final class Rules {

    private static final String OUT_OF_BUDGET_MESSAGE =
            "validation failed due to running out of cost budget, no further validation rules will be run";

    private final String schemaType;
    private final Schema schema;
    private final List<CompiledRule> ownRules;
    private final boolean hasRulesOnUntypedSchema;
    private final boolean usesOldSelf;
    private final @Nullable Rules itemRules;
    private final @Nullable Rules additionalPropertiesRules;
    private final Map<String, Rules> rulesByProperty;

    private Rules(Schema schema, @Nullable Type self, Map<String, Rules> rulesByProperty) {
        this.schemaType = schema.type();
        this.schema = schema;
        this.rulesByProperty = rulesByProperty;
        List<ValidationRule> declaredRules = ValidationRule.parseAll(schema.rules());
        this.hasRulesOnUntypedSchema = !declaredRules.isEmpty() && self == null;
        this.ownRules = self == null
                ? List.of()
                : declaredRules.stream()
                        .map(rule -> CompiledRule.compile(rule, self, schema.source()))
                        .toList();
        this.usesOldSelf = ownRules.stream().anyMatch(CompiledRule::usesOldSelf);
        Type element = self == null ? null : self.element();
        Schema elements = schema.items();
        this.itemRules = elements == null ? null : compileOrNull(elements, element);
        Schema others = schema.additionalProperties();
        this.additionalPropertiesRules = others == null ? null : compileOrNull(others, element);
    }

    /** Returns the rules of a schema, or null if it has none. */
    public static @Nullable Rules of(Schema schema, boolean resourceRoot) {
        return hasRules(schema) ? compileOrNull(schema, Type.of(schema, resourceRoot)) : null;
    }

    private static boolean hasRules(@Nullable Schema schema) {
        return schema != null
                && (!schema.rules().isEmpty()
                        || hasRules(schema.items())
                        || hasRules(schema.additionalProperties())
                        || schema.properties().values().stream().anyMatch(Rules::hasRules));
    }

    private static @Nullable Rules compileOrNull(Schema schema, @Nullable Type self) {
        Rules all = new Rules(schema, self, compileProperties(schema, self));
        boolean none = all.ownRules.isEmpty()
                && !all.hasRulesOnUntypedSchema
                && all.itemRules == null
                && all.additionalPropertiesRules == null
                && all.rulesByProperty.isEmpty();
        return none ? null : all;
    }

    /** Fields that are not accessible have no rules, unless only their name makes them inaccessible. */
    private static Map<String, Rules> compileProperties(Schema schema, @Nullable Type self) {
        Map<String, Rules> properties = new LinkedHashMap<>();
        schema.properties().forEach((name, property) -> {
            String escaped = Escaping.escape(name);
            Type type = escaped == null
                    ? Type.of(property, property.embeddedResource())
                    : self == null ? null : self.fields().get(escaped);
            Rules rules = type == null ? null : compileOrNull(property, type);
            if (rules != null) {
                properties.put(name, rules);
            }
        });
        return properties;
    }

    /** Counts the expressions in a schema. */
    static long countExpressions(Schema schema) {
        long count = 0;
        for (JsonNode rule : schema.rules()) {
            count += rule.path("messageExpression").asString("").isEmpty() ? 1 : 2;
        }
        for (Schema property : schema.properties().values()) {
            count += countExpressions(property);
        }
        Schema items = schema.items();
        Schema values = schema.additionalProperties();
        return count + (items == null ? 0 : countExpressions(items)) + (values == null ? 0 : countExpressions(values));
    }

    /** Validates a new object or value. */
    public void check(FieldPath fieldPath, JsonNode value, Budget budget, FieldErrors errors) {
        new ValidationPass(budget, errors, warning -> {}).validateValue(this, fieldPath, value, null, null, null);
    }

    /**
     * Validates an update.
     *
     * @param correlation the correlation of old and new, for ratcheting unchanged invalid values
     * @param warn receives the ratcheted errors
     */
    public void checkUpdate(
            FieldPath fieldPath,
            JsonNode value,
            JsonNode old,
            @Nullable Correlation correlation,
            Budget budget,
            FieldErrors errors,
            Consumer<String> warn) {
        new ValidationPass(budget, errors, warn).validateValue(this, fieldPath, value, old, correlation, null);
    }

    /** One validation pass over a value. */
    private static final class ValidationPass {

        private final Budget budget;
        private final FieldErrors errors;
        private final Consumer<String> warningHandler;
        private boolean stopped;

        ValidationPass(Budget budget, FieldErrors errors, Consumer<String> warningHandler) {
            this.budget = budget;
            this.errors = errors;
            this.warningHandler = warningHandler;
        }

        /**
         * @param correlation the correlation with the old value, or null if there is none
         * @param parentCorrelation the correlation of the nearest ancestor that has one
         */
        void validateValue(
                Rules rules,
                FieldPath fieldPath,
                JsonNode value,
                @Nullable JsonNode old,
                @Nullable Correlation correlation,
                @Nullable Correlation parentCorrelation) {
            if (value.isNull() || stopped) {
                return;
            }
            validateExpressions(
                    rules,
                    fieldPath,
                    value,
                    old == null || old.isNull() ? null : old,
                    correlation == null ? parentCorrelation : correlation);
            switch (value) {
                case ArrayNode list
                when rules.itemRules != null ->
                    validateList(rules, rules.itemRules, fieldPath, list, old, correlation, parentCorrelation);
                case ObjectNode map -> validateMap(rules, fieldPath, map, old, correlation, parentCorrelation);
                default -> {
                    // A scalar has no children.
                }
            }
        }

        private void validateList(
                Rules rules,
                Rules items,
                FieldPath fieldPath,
                ArrayNode list,
                @Nullable JsonNode old,
                @Nullable Correlation correlation,
                @Nullable Correlation parentCorrelation) {
            OldElements before = OldElements.of(old, rules.schema);
            for (int i = 0; i < list.size() && !stopped; i++) {
                JsonNode element = list.get(i);
                validateValue(
                        items,
                        fieldPath.index(i),
                        element,
                        before.like(element),
                        correlation == null ? null : correlation.index(i),
                        correlation == null ? parentCorrelation : correlation);
            }
        }

        private void validateMap(
                Rules rules,
                FieldPath fieldPath,
                ObjectNode map,
                @Nullable JsonNode old,
                @Nullable Correlation correlation,
                @Nullable Correlation parentCorrelation) {
            ObjectNode before = old instanceof ObjectNode members ? members : null;
            boolean top = parentCorrelation == null;
            for (Map.Entry<String, JsonNode> member : map.properties()) {
                String name = member.getKey();
                Rules propertyRules = rules.rulesByProperty.get(name);
                Rules childRules = propertyRules == null ? rules.additionalPropertiesRules : propertyRules;
                if (childRules == null || stopped) {
                    continue;
                }
                // Both objects were converted to the same version and kind.
                boolean sameVisibleValue =
                        top && correlation != null && (name.equals("apiVersion") || name.equals("kind"));
                validateValue(
                        childRules,
                        propertyRules == null ? fieldPath.key(name) : fieldPath.child(name),
                        member.getValue(),
                        before == null ? null : before.get(name),
                        correlation == null || sameVisibleValue ? null : correlation.key(name),
                        sameVisibleValue ? null : correlation == null ? parentCorrelation : correlation);
            }
        }

        private void validateExpressions(
                Rules rules,
                FieldPath fieldPath,
                JsonNode value,
                @Nullable JsonNode old,
                @Nullable Correlation nearestCorrelation) {
            if (rules.hasRulesOnUntypedSchema) {
                errors.invalid(
                        fieldPath,
                        rules.schemaType,
                        "rule compiler initialization error: failed to convert to declType for CEL validation rules");
                return;
            }
            for (int i = 0; i < rules.ownRules.size() && !stopped; i++) {
                if (i == 0 && budget.exhausted()) {
                    abortValidation(fieldPath, rules.schemaType, OUT_OF_BUDGET_MESSAGE);
                    return;
                }
                validateExpression(rules.ownRules.get(i), rules, fieldPath, value, old, nearestCorrelation);
            }
        }

        private void validateExpression(
                CompiledRule compiled,
                Rules rules,
                FieldPath fieldPath,
                JsonNode value,
                @Nullable JsonNode old,
                @Nullable Correlation nearestCorrelation) {
            String type = rules.schemaType;
            ValidationRule rule = compiled.rule();
            if (!compiled.compileError().isEmpty()) {
                errors.invalid(fieldPath, type, "rule compile error: " + compiled.compileError());
                return;
            }
            boolean optional = rule.hasOptionalOldSelf();
            Program program = compiled.program();
            if (program == null || (compiled.usesOldSelf() && old == null && !optional)) {
                return;
            }
            RuleVariables variables = new RuleVariables(value, old, optional, rules.usesOldSelf);
            switch (program.evaluate(variables::get, budget)) {
                case Outcome.OverBudget(Outcome.Limit limit) ->
                    abortValidation(
                            fieldPath,
                            type,
                            switch (limit) {
                                case TOTAL -> OUT_OF_BUDGET_MESSAGE;
                                case CALL ->
                                    "'" + Outcome.OverBudget.STOPPED
                                            + "': no further validation rules will be run due to call cost exceeds limit for rule: "
                                            + rule.displayName();
                            });
                case Outcome.Failed(String failure) ->
                    errors.invalid(
                            fieldPath,
                            type,
                            failure.startsWith("no such overload")
                                    ? "'" + failure
                                            + "': call arguments did not match a supported operator, function or macro signature for rule: "
                                            + rule.displayName()
                                    : failure + " evaluating rule: " + rule.displayName());
                case Outcome.Result(var result) -> {
                    if (!result.isTrue()) {
                        reportViolation(compiled, type, fieldPath, value, variables, nearestCorrelation);
                    }
                }
            }
        }

        private void reportViolation(
                CompiledRule compiled,
                String type,
                FieldPath fieldPath,
                JsonNode value,
                RuleVariables variables,
                @Nullable Correlation nearestCorrelation) {
            FieldPath path = compiled.path().isEmpty() ? fieldPath : fieldPath.child(compiled.path());
            boolean ratcheted =
                    !compiled.usesOldSelf() && nearestCorrelation != null && nearestCorrelation.isUnchanged();
            FieldErrors fieldErrors = new FieldErrors();
            switch (RuleMessage.of(compiled, variables, budget)) {
                case RuleMessage.Resolved(String text) ->
                    reportFailure(compiled.rule(), type, path, value, text, fieldErrors);
                case RuleMessage.BudgetExceeded(String reason) -> {
                    fieldErrors.invalid(path, type, reason);
                    stopped = true;
                }
            }
            for (Cause cause : fieldErrors.causes()) {
                if (ratcheted) {
                    warningHandler.accept(cause.field() + ": " + cause.message());
                } else {
                    errors.add(cause);
                }
            }
        }

        /** Reports a failed rule. The error omits the value if it is an object or a list. */
        private static void reportFailure(
                ValidationRule rule, String type, FieldPath path, JsonNode value, String text, FieldErrors errors) {
            String displayValue = type.equals("object") || type.equals("array") ? "" : ": " + ValueFormat.format(value);
            switch (rule.reason() == null ? "" : rule.reason()) {
                case "FieldValueForbidden" -> errors.forbidden(path, text);
                case "FieldValueRequired" -> errors.required(path, text);
                case "FieldValueDuplicate" ->
                    errors.add(new Cause("FieldValueDuplicate", "Duplicate value" + displayValue, path.toString()));
                default ->
                    errors.add(new Cause(
                            "FieldValueInvalid",
                            "Invalid value" + displayValue + (text.isEmpty() ? "" : ": " + text),
                            path.toString()));
            }
        }

        private void abortValidation(FieldPath fieldPath, String type, String reason) {
            errors.invalid(fieldPath, type, reason);
            stopped = true;
        }
    }
}
