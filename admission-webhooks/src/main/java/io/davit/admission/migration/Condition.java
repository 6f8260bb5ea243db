package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The translation of Kyverno's {@code preconditions} or {@code deny.conditions}.
 *
 * @param valid the expression that is false if Kyverno reports an error, such as a missing field
 * @param holds the result otherwise
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/preconditions/">Preconditions</a>
 */
record Condition(String valid, String holds) {

    private static final int LONG_EXPRESSION = 250;
    private static final Pattern FIELD = Pattern.compile("[./]([A-Za-z]\\w*+)(?!\\()");
    private static final Pattern OPERATION =
            Pattern.compile("\\{\\{\\s*request\\.operation\\s*(\\|\\|\\s*'\\w*'\\s*)?}}");

    static Condition of(JsonNode conditions, Scope scope) {
        List<Condition> all = new ArrayList<>();
        if (conditions.hasNonNull("any") && conditions.path("any").size() != 1) {
            all.add(inOrder(Fields.list(conditions, "any").stream()
                            .map(each -> single(each, scope).negated())
                            .toList())
                    .negated());
        }
        necessary(conditions).forEach(each -> all.add(single(each, scope)));
        return inOrder(all);
    }

    /** Returns whether the conditions can hold for an operation. */
    static boolean allow(JsonNode conditions, String operation) {
        return necessary(conditions).stream()
                .noneMatch(each -> forOperation(each, operation).equals(Cel.FALSE));
    }

    /** Returns the conditions that must all hold. */
    private static List<JsonNode> necessary(JsonNode conditions) {
        if (conditions.isArray()) {
            return conditions.valueStream().toList();
        }
        Fields.allowOnly(conditions, "conditions", "any", "all");
        List<JsonNode> any = Fields.list(conditions, "any");
        return Stream.concat(any.stream().filter(_ -> any.size() == 1), Fields.list(conditions, "all").stream())
                .toList();
    }

    /** Evaluates a condition that depends only on the operation. The result is empty for any other. */
    private static String forOperation(JsonNode condition, String operation) {
        return OPERATION.matcher(condition.path("key").asString("")).matches()
                        && !condition.path("value").toString().contains("{{")
                ? Operators.apply(
                        Term.constant(operation),
                        condition.path("operator").asString(""),
                        Term.constant(condition.path("value")))
                : "";
    }

    private static Condition single(JsonNode condition, Scope scope) {
        Fields.allowOnly(condition, "a condition", "key", "operator", "value", "message");
        if (scope.operations().stream()
                .allMatch(each -> forOperation(condition, each).equals(Cel.TRUE))) {
            return new Condition(Cel.TRUE, Cel.TRUE);
        }
        Term key = Template.of(condition.path("key"), scope);
        Term value = Template.of(condition.path("value"), scope);
        String operator = condition.path("operator").asString("");
        if (scope.depth() == 0 && Operators.apply(key, operator, value).length() > LONG_EXPRESSION) {
            key = truncate(key, condition.path("key"), scope);
            value = truncate(value, condition.path("value"), scope);
        }
        return new Condition(Cel.all(key.valid(), value.valid()), Operators.apply(key, operator, value));
    }

    /** Moves an operand into a variable that is named after its last field, unless that would hide its type. */
    private static Term truncate(Term operand, JsonNode source, Scope scope) {
        if (operand.cel().matches("(variables|request)\\.\\w+")
                || (operand.kind() == Kind.ANY && CelSyntax.isConditional(operand.cel()))) {
            return operand;
        }
        String field = FIELD.matcher(source.asString(""))
                .results()
                .map(each -> each.group(1))
                .reduce("operand", (_, last) -> last);
        return operand.declared(
                operand.cel().contains("oldObject") ? field + "Before" : field,
                scope.draft().variables());
    }

    /** Kyverno stops at the first condition that is false, so the later ones cause no errors. */
    private static Condition inOrder(List<Condition> conditions) {
        String valid = Cel.TRUE;
        for (Condition each : conditions.reversed()) {
            valid = Cel.all(each.valid, Cel.implies(each.holds, Cel.without(valid, each.valid)));
        }
        return new Condition(
                valid, Cel.all(conditions.stream().map(Condition::holds).toList()));
    }

    Condition then(Condition next) {
        return inOrder(List.of(this, next));
    }

    private Condition negated() {
        return new Condition(valid, Cel.not(holds));
    }

    /** Returns an expression that fails where Kyverno reports an error. */
    String orFailure() {
        return Cel.failingUnless(valid, holds);
    }
}
