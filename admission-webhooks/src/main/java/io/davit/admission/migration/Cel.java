package io.davit.admission.migration;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Builds CEL expressions. Constant operands are folded, and parentheses are added only where they are needed. */
final class Cel {

    static final String TRUE = "true";
    static final String FALSE = "false";
    static final String EMPTY_LIST = "[]";
    static final String METADATA_EXPR = "dyn(object != null ? object : oldObject).?metadata";

    /** The name of a Namespace, or the namespace of any other object. */
    static final String NAMESPACE_EXPR = "request.?namespace.orValue('')";

    private static final String AND = "&&";
    private static final String OR = "||";
    private static final Pattern COMPARISON_PATTERN = Pattern.compile(" ([=!<>]=|[<>]) ");
    private static final Map<String, String> NEGATED_OPERATORS =
            Map.of("==", "!=", "!=", "==", "<", ">=", ">=", "<", ">", "<=", "<=", ">");

    private Cel() {}

    static String all(String... terms) {
        return all(List.of(terms));
    }

    static String all(List<String> terms) {
        return join(terms, AND, TRUE, FALSE);
    }

    static String any(String... terms) {
        return any(List.of(terms));
    }

    static String any(List<String> terms) {
        return join(terms, OR, FALSE, TRUE);
    }

    private static String join(List<String> terms, String operator, String neutral, String decisive) {
        List<String> required = terms.stream()
                .flatMap(each -> CelSyntax.splitOperands(each, operator).stream())
                .filter(each -> !each.equals(neutral))
                .distinct()
                .toList();
        if (required.contains(decisive)) {
            return decisive;
        }
        return switch (required.size()) {
            case 0 -> neutral;
            case 1 -> required.getFirst();
            default ->
                required.stream()
                        .map(each -> CelSyntax.isLogicalExpression(each) ? parenthesize(each) : each)
                        .collect(Collectors.joining(" " + operator + " "));
        };
    }

    static String not(String term) {
        if (term.equals(TRUE) || term.equals(FALSE)) {
            return String.valueOf(term.equals(FALSE));
        }
        for (String operator : List.of(OR, AND)) {
            List<String> operands = CelSyntax.splitOperands(term, operator);
            if (operands.size() > 1) {
                List<String> negated = operands.stream().map(Cel::not).toList();
                return operator.equals(OR) ? all(negated) : any(negated);
            }
        }
        if (term.endsWith(".size() > 0") && !CelSyntax.isLogicalExpression(term)) {
            return term.replaceFirst("> 0$", "== 0");
        }
        Matcher comparison = COMPARISON_PATTERN.matcher(CelSyntax.maskNestedContent(term));
        if (!CelSyntax.isLogicalExpression(term) && comparison.find()) {
            return term.substring(0, comparison.start(1))
                    + NEGATED_OPERATORS.get(comparison.group(1))
                    + term.substring(comparison.end(1));
        }
        return term.startsWith("!") && CelSyntax.isPrimaryExpression(term.substring(1))
                ? CelSyntax.stripParentheses(term.substring(1))
                : "!" + parenthesizeIfNeeded(term);
    }

    /** Removes the operands of one conjunction from another. */
    static String removeConjuncts(String conjunction, String removedConjunction) {
        List<String> rest = new ArrayList<>(CelSyntax.splitOperands(conjunction, AND));
        rest.removeAll(CelSyntax.splitOperands(removedConjunction, AND));
        return all(rest);
    }

    static String implies(String condition, String consequence) {
        return condition.equals(consequence) ? TRUE : any(not(condition), consequence);
    }

    /** Like {@link #conditional}, for two Boolean results. */
    static String booleanConditional(String condition, String then, String fallback) {
        if (then.equals(fallback)) {
            return then;
        }
        if (then.equals(TRUE) || then.equals(FALSE)) {
            return then.equals(TRUE) ? any(condition, fallback) : all(not(condition), fallback);
        }
        return switch (fallback) {
            case TRUE -> implies(condition, then);
            case FALSE -> all(condition, then);
            default -> conditional(condition, then, fallback);
        };
    }

    static String conditional(String condition, String then, String fallback) {
        return switch (condition) {
            case TRUE -> then;
            case FALSE -> fallback;
            default -> parenthesizeBranch(condition) + " ? " + parenthesizeBranch(then) + " : " + fallback;
        };
    }

    private static String parenthesizeBranch(String term) {
        return CelSyntax.isConditional(term) || CelSyntax.hasComment(term) ? parenthesize(term) : term;
    }

    /** Returns an expression that fails unless the condition holds. CEL has no function that raises an error. */
    static String failUnless(String condition, String value) {
        return conditional(condition, value, "{}['a field that the rule reads is missing']");
    }

    /** Returns a test that fails with a reason for the data on which it could differ from Kyverno's. */
    static String failAsUnsupportedIf(String condition, String reason, String test) {
        return conditional(condition, "{}[" + stringLiteral(reason) + "] == true", test);
    }

    static String compare(String left, String operator, String right) {
        return parenthesizeIfNeeded(left) + " " + operator + " " + parenthesizeIfNeeded(right);
    }

    static String call(String receiver, String function, String... arguments) {
        return parenthesizeIfNeeded(receiver) + "." + function + "(" + String.join(", ", arguments) + ")";
    }

    static String concat(List<String> lists) {
        List<String> required =
                lists.stream().filter(each -> !each.equals(EMPTY_LIST)).toList();
        return switch (required.size()) {
            case 0 -> EMPTY_LIST;
            case 1 -> required.getFirst();
            default -> required.stream().map(Cel::parenthesizeBranch).collect(Collectors.joining(" + "));
        };
    }

    /** Adds parentheses if the expression has an operator. */
    static String parenthesizeIfNeeded(String term) {
        return CelSyntax.isPrimaryExpression(term) ? term : parenthesize(term);
    }

    /** A comment would swallow a parenthesis on its line. */
    static String parenthesize(String term) {
        return "(" + term.strip() + (CelSyntax.hasComment(term) ? "\n)" : ")");
    }

    static String in(String value, List<String> candidates) {
        return switch (candidates.size()) {
            case 0 -> FALSE;
            case 1 -> compare(value, "==", stringLiteral(candidates.getFirst()));
            default ->
                parenthesizeIfNeeded(value) + " in "
                        + candidates.stream().map(Cel::stringLiteral).toList();
        };
    }

    /** Tests that a map has an entry for each key and value, both of which may have wildcards. */
    static String hasEntriesExpr(String map, JsonNode entries) {
        return all(entries.propertyStream()
                .map(each -> "%s.exists(k, %s && %s)"
                        .formatted(
                                map,
                                Wildcards.matchesAnyExpr("k", List.of(each.getKey())),
                                Wildcards.matchesAnyExpr(
                                        map + "[k]", List.of(each.getValue().asString("")))))
                .toList());
    }

    /** Tests labels against a label selector. */
    static String matchesSelectorExpr(JsonNode selector, String labels) {
        Fields.rejectUnknownFields(selector, "selector", "matchLabels", "matchExpressions");
        Fields.rejectUnknownFields(
                selector.path("matchLabels"),
                "matchLabels",
                selector.path("matchLabels").propertyNames().toArray(String[]::new));
        List<String> terms = new ArrayList<>(List.of(hasEntriesExpr(labels, selector.path("matchLabels"))));
        for (JsonNode each : Fields.list(selector, "matchExpressions")) {
            String key = stringLiteral(each.path("key").asString(""));
            String exists = key + " in " + labels;
            String in = exists + " && " + in(labels + "[" + key + "]", Fields.strings(each, "values"));
            terms.add(
                    switch (each.path("operator").asString("")) {
                        case "In" -> in;
                        case "NotIn" -> not(in);
                        case "Exists" -> exists;
                        case "DoesNotExist" -> not(exists);
                        default -> throw new NotConvertibleException("a selector has an invalid operator: " + each);
                    });
        }
        return all(terms);
    }

    static String stringLiteral(String text) {
        if (!text.matches("[ -~&&[^']]*") || text.endsWith("\\")) {
            return Json.quote(text);
        }
        return (text.contains("\\") ? "r'" : "'") + text + "'";
    }
}
