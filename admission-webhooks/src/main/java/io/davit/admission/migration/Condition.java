package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The translation of Kyverno's {@code preconditions} or {@code deny.conditions}.
 *
 * @param validityExpr the expression that is false if Kyverno reports an error, such as a missing field
 * @param expression the result otherwise
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/preconditions/">Preconditions</a>
 */
record Condition(String validityExpr, String expression) {

    private static final int MAX_INLINE_LENGTH = 250;
    private static final Pattern FIELD_PATTERN = Pattern.compile("[./]([A-Za-z]\\w*+)(?!\\()");
    private static final Pattern OPERATION_PATTERN =
            Pattern.compile("\\{\\{\\s*request\\.operation\\s*(\\|\\|\\s*'\\w*'\\s*)?}}");

    static Condition of(JsonNode conditions, VariableScope scope) {
        List<Condition> all = new ArrayList<>();
        if (conditions.hasNonNull("any") && conditions.path("any").size() != 1) {
            all.add(shortCircuitAnd(Fields.list(conditions, "any").stream()
                            .map(each -> translateCondition(each, scope).negated())
                            .toList())
                    .negated());
        }
        requiredConditions(conditions).forEach(each -> all.add(translateCondition(each, scope)));
        return shortCircuitAnd(all);
    }

    /** Returns whether the conditions can hold for an operation. */
    static boolean canMatchOperation(JsonNode conditions, String operation) {
        return requiredConditions(conditions).stream()
                .noneMatch(each -> evaluateForOperation(each, operation).equals(Cel.FALSE));
    }

    /** Returns the conditions that must all hold. */
    private static List<JsonNode> requiredConditions(JsonNode conditions) {
        if (conditions.isArray()) {
            return conditions.valueStream().toList();
        }
        Fields.rejectUnknownFields(conditions, "conditions", "any", "all");
        List<JsonNode> any = Fields.list(conditions, "any");
        return Stream.concat(any.stream().filter(_ -> any.size() == 1), Fields.list(conditions, "all").stream())
                .toList();
    }

    /** Evaluates a condition that depends only on the operation. The result is empty for any other. */
    private static String evaluateForOperation(JsonNode condition, String operation) {
        return OPERATION_PATTERN.matcher(condition.path("key").asString("")).matches()
                        && !condition.path("value").toString().contains("{{")
                ? ConditionOperators.translate(
                        CelValue.constant(operation),
                        condition.path("operator").asString(""),
                        CelValue.constant(condition.path("value")))
                : "";
    }

    private static Condition translateCondition(JsonNode condition, VariableScope scope) {
        Fields.rejectUnknownFields(condition, "a condition", "key", "operator", "value", "message");
        if (scope.operations().stream()
                .allMatch(each -> evaluateForOperation(condition, each).equals(Cel.TRUE))) {
            return new Condition(Cel.TRUE, Cel.TRUE);
        }
        CelValue key = VariableTemplate.translate(condition.path("key"), scope);
        CelValue value = VariableTemplate.translate(condition.path("value"), scope);
        String operator = condition.path("operator").asString("");
        if (scope.depth() == 0
                && ConditionOperators.translate(key, operator, value).length() > MAX_INLINE_LENGTH) {
            key = extractVariable(key, condition.path("key"), scope);
            value = extractVariable(value, condition.path("value"), scope);
        }
        return new Condition(
                Cel.all(key.validityExpr(), value.validityExpr()), ConditionOperators.translate(key, operator, value));
    }

    /** Moves an operand into a variable that is named after its last field, unless that would hide its type. */
    private static CelValue extractVariable(CelValue operand, JsonNode source, VariableScope scope) {
        if (operand.cel().matches("(variables|request)\\.\\w+")
                || (operand.kind() == Kind.ANY && CelSyntax.isConditional(operand.cel()))) {
            return operand;
        }
        String field = FIELD_PATTERN
                .matcher(source.asString(""))
                .results()
                .map(each -> each.group(1))
                .reduce("operand", (_, last) -> last);
        return operand.extractVariables(
                operand.cel().contains("oldObject") ? field + "Before" : field,
                scope.draft().variables());
    }

    /** Kyverno stops at the first condition that is false, so the later ones cause no errors. */
    private static Condition shortCircuitAnd(List<Condition> conditions) {
        String valid = Cel.TRUE;
        for (Condition each : conditions.reversed()) {
            valid = Cel.all(
                    each.validityExpr, Cel.implies(each.expression, Cel.removeConjuncts(valid, each.validityExpr)));
        }
        return new Condition(
                valid, Cel.all(conditions.stream().map(Condition::expression).toList()));
    }

    Condition andThen(Condition next) {
        return shortCircuitAnd(List.of(this, next));
    }

    private Condition negated() {
        return new Condition(validityExpr, Cel.not(expression));
    }

    /** Returns an expression that fails where Kyverno reports an error. */
    String toExprFailingIfInvalid() {
        return Cel.failUnless(validityExpr, expression);
    }
}
