package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates {@code pattern}, {@code anyPattern}, {@code deny} and {@code foreach} into a validation.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/validate/">Validate Rules</a>
 */
final class ValidateRuleTranslator {

    static final List<String> VALIDATION_TYPES = List.of("pattern", "anyPattern", "deny", "foreach");

    private static final String PRECONDITIONS_FIELD = "preconditions";

    private ValidateRuleTranslator() {}

    /** Returns whether a rule can reject a deletion, which has no object to match or iterate over. */
    static boolean checksDeletions(JsonNode validate) {
        return validate.hasNonNull("deny")
                ? Condition.canMatchOperation(validate.at("/deny/conditions"), VariableScope.DELETE_OPERATION)
                : Fields.list(validate, "foreach").stream()
                        .anyMatch(each ->
                                !each.path("list").asString("").strip().startsWith(VariableScope.OBJECT_VARIABLE));
    }

    /** @param ignoresErrors whether the failure policy admits a request for which the rule has an error */
    static void translate(JsonNode rule, Condition preconditions, VariableScope scope, boolean ignoresErrors) {
        JsonNode validate = rule.path("validate");

        scope.draft()
                .addMatchCondition(
                        PRECONDITIONS_FIELD,
                        Cel.booleanConditional(
                                preconditions.validityExpr(),
                                preconditions.expression(),
                                String.valueOf(!ignoresErrors)));
        String expression = Cel.all(
                ignoresErrors ? Cel.TRUE : preconditions.validityExpr(),
                admitsExpr(validate, scope.objectValue(), scope, String.valueOf(ignoresErrors)));
        ObjectNode validation = scope.draft()
                .spec()
                .putArray("validations")
                .addObject()
                .put("expression", CelFormatter.format(expression));
        String message = PolicyDraft.toSingleLine(validate.path("message").asString(""));
        validation.put(
                "message",
                message.isEmpty()
                        ? PolicyDraft.toSingleLine(
                                "the rule " + rule.path("name").asString("") + " failed")
                        : message);
        if (message.contains("{{")) {
            try {
                validation.put(
                        "messageExpression",
                        CelFormatter.format("string("
                                + VariableTemplate.translate(message, scope)
                                        .asText()
                                        .cel() + ")"));
            } catch (NotConvertibleException e) {
                scope.draft().addNote("the variables in its message are not substituted: " + e.getMessage());
            }
        }
    }

    /** @param onError the result if a variable cannot be substituted */
    private static String admitsExpr(JsonNode check, CelValue subject, VariableScope scope, String onError) {
        String type = Fields.requireOneOf(check, VALIDATION_TYPES);
        if (type.equals("deny")) {
            Fields.rejectUnknownFields(check.path(type), type, "conditions");
            Condition denied = Condition.of(check.at("/deny/conditions"), scope);
            return Cel.booleanConditional(denied.validityExpr(), Cel.not(denied.expression()), onError);
        }
        if (type.equals("foreach")) {
            return Cel.all(Fields.list(check, type).stream()
                    .map(each -> translateForEach(each, subject, scope, onError))
                    .toList());
        }
        List<JsonNode> patterns = type.equals("pattern") ? List.of(check.path(type)) : Fields.list(check, type);
        if (patterns.isEmpty() || !patterns.stream().allMatch(JsonNode::isObject)) {
            throw new NotConvertibleException("a pattern must be an object");
        }
        VariableTemplate template = new VariableTemplate(scope);
        List<KyvernoPatternTranslator.MatchExpressions> matches = patterns.stream()
                .map(each -> new KyvernoPatternTranslator(template).match(subject, each))
                .toList();
        String admitted = matches.size() == 1
                ? matches.getFirst().admittedExpr()
                : Cel.any(
                        Cel.any(matches.stream()
                                .map(KyvernoPatternTranslator.MatchExpressions::passedExpr)
                                .toList()),
                        Cel.all(matches.stream()
                                .map(KyvernoPatternTranslator.MatchExpressions::skippedExpr)
                                .toList()));
        return Cel.booleanConditional(template.validityExpr(), admitted, onError);
    }

    private static String translateForEach(
            JsonNode declaration, CelValue subject, VariableScope outer, String onError) {
        Fields.rejectUnknownFields(
                declaration,
                "foreach",
                "list",
                "elementScope",
                "context",
                PRECONDITIONS_FIELD,
                "pattern",
                "anyPattern",
                "deny",
                "foreach");
        CelLoop loop =
                new CelLoop(CelLoop.asList(translateList(declaration, outer).withErrorsAsNull()));
        VariableScope scope = KyvernoContextTranslator.addToScope(outer.enterLoop(loop), declaration);
        CelValue element = loop.element();
        boolean isSubject =
                declaration.path("elementScope").asBoolean(element.kind() == Kind.MAP || element.kind() == Kind.ANY);
        // Kyverno reports an error only for the last element.
        String tolerated = Cel.any(onError, loop.index().cel() + " < " + Cel.call(loop.itemsExpr(), "size") + " - 1");
        Condition preconditions = Condition.of(declaration.path(PRECONDITIONS_FIELD), scope);
        String admitted = admitsExpr(declaration, isSubject ? element.assumePresent() : subject, scope, tolerated);
        return loop.all(Cel.implies(
                element.hasValueExpr(),
                Cel.booleanConditional(
                        preconditions.validityExpr(), Cel.implies(preconditions.expression(), admitted), tolerated)));
    }

    /** Returns the list of a {@code foreach} declaration, in which Kyverno substitutes no variables. */
    static CelValue translateList(JsonNode declaration, VariableScope scope) {
        String expression = declaration.path("list").asString("");
        if (expression.contains("{{")) {
            throw new NotConvertibleException("foreach.list must be a JMESPath expression without {{ }}");
        }
        CelValue list = JmesPath.translateQuery(expression, null, scope);
        // A mutation must recognize the list that it iterates over.
        return scope.depth() == 0 && !scope.draft().isMutating() && list.cel().contains(" ")
                ? list.asVariable(scope.draft()
                        .variables()
                        .declare(expression.matches(".*[cC]ontainers\\W*") ? "containers" : "elements", list.cel()))
                : list;
    }
}
