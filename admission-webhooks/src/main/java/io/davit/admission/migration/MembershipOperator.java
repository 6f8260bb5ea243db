package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The operators of Kyverno's conditions that test membership. Elements are compared as strings, and wildcards count on
 * both sides, so that the verb {@code *} of a Role is in {@code [get, list]}.
 */
enum MembershipOperator {
    ANY_IN(false, false),
    ALL_IN(true, false),
    ANY_NOT_IN(true, true),
    ALL_NOT_IN(false, true);

    private static final String STRING_ARRAY_REGEX =
            "^\\s*\\[\\s*(\"[^\"\\\\]*\"\\s*(,\\s*\"[^\"\\\\]*\"\\s*)*)?]\\s*$";
    private static final String JSON_SCALAR_REGEX = "^\\s*(true|false|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?)\\s*$";
    private static final String JSON_VALUE_START_REGEX = "^\\s*([\"{\\[]|null\\s*$)";

    private final boolean requiresAllKeys;
    private final boolean negated;

    /** Each operator tests that one key or every key is a member, or is the negation of that. */
    MembershipOperator(boolean requiresAllKeys, boolean negated) {
        this.requiresAllKeys = requiresAllKeys;
        this.negated = negated;
    }

    String translate(CelValue key, CelValue value) {
        if (key.kind() == Kind.MAP) {
            return Cel.FALSE;
        }
        if (key.kind() == Kind.ANY) {
            throw new NotConvertibleException(
                    "the key of a set operator has several possible types; give it a default of its own type");
        }
        if (!value.kind().isString() && !value.kind().isContainer()) {
            throw new NotConvertibleException("the value of a set operator must be a list or a string");
        }
        return Cel.any(
                value.testIfKindExpr(Kind.LIST, list -> translateKeys(key, each -> inListExpr(each, list))),
                value.testIfKindExpr(Kind.STRING, text -> inStringExpr(key, text)));
    }

    /** {@code In} and {@code NotIn} ignore wildcards if the key is a list. */
    String translateLegacyInOperator(CelValue key, CelValue value) {
        if (value.kind() != Kind.LIST) {
            throw new NotConvertibleException(
                    "In and NotIn are supported only with a list as their value; use AllIn or AnyNotIn");
        }
        return Cel.booleanConditional(
                key.testIfKindExpr(Kind.LIST, _ -> Cel.TRUE),
                translateKeys(
                        key, each -> JmesFunction.listContainsExpr(each.asText().cel(), value)),
                translate(key, value));
    }

    private String translateKeys(CelValue key, Function<CelValue, String> isMember) {
        CelValue keys = CelLoop.asList(key);
        String result = requiresAllKeys ? CelLoop.allOf(keys, isMember) : CelLoop.anyOf(keys, isMember);
        return negated ? Cel.not(result) : result;
    }

    private static String inListExpr(CelValue element, CelValue list) {
        if (list.cel().equals(Cel.EMPTY_LIST)) {
            return Cel.FALSE;
        }
        Kind kind = list.shape().element().kind();
        if (kind == element.kind() && (kind == Kind.NUMBER || kind == Kind.BOOL)) {
            return element.testOrDefaultExpr(each -> JmesFunction.listContainsExpr(each.cel(), list), Cel.FALSE);
        }
        CelValue key = element.asText();
        // Kyverno does not flatten nested lists, so their elements never match.
        Optional<List<CelValue>> members = list.listElements()
                .map(all -> all.stream()
                        .filter(each -> !each.kind().isContainer())
                        .map(CelValue::asText)
                        .toList());
        CelValue values = members.map(CelValue::list).orElse(list);
        boolean patterns = Wildcards.mayContainWildcard(new CelLoop(values).element());
        String asPattern = Wildcards.mayContainWildcard(key)
                ? CelLoop.anyOf(values, each -> Wildcards.matchesExpr(each.asText(), key))
                : Cel.FALSE;
        if (!patterns && Wildcards.mayContainWildcard(key)) {
            return asPattern;
        }
        if (members.isPresent() && members.orElseThrow().stream().allMatch(each -> each.constantString() != null)) {
            return Cel.any(
                    Wildcards.matchesAnyExpr(
                            key,
                            members.orElseThrow().stream()
                                    .map(CelValue::constantString)
                                    .filter(Objects::nonNull)
                                    .toList()),
                    asPattern);
        }
        return !patterns && kind.isString()
                ? JmesFunction.listContainsExpr(key.cel(), values)
                : Cel.any(CelLoop.anyOf(values, each -> Wildcards.matchesExpr(key, each.asText())), asPattern);
    }

    /** A string is a range, a JSON array or a single element. */
    private String inStringExpr(CelValue key, CelValue value) {
        String text = value.constantString();
        if (text == null) {
            return value.kind() == Kind.NAME ? inSingleValueExpr(key, value) : inVariableExpr(key, value);
        }
        if (ScalarPatternTranslator.isRange(text)) {
            return key.kind() == Kind.LIST && negated
                    ? translateKeys(
                            key,
                            each -> Cel.not(ScalarPatternTranslator.translate(
                                    each, text.replaceFirst("-", "!-"), CelValue::constant)))
                    : translateKeys(key, each -> ScalarPatternTranslator.translate(each, text, CelValue::constant));
        }
        JsonNode json;
        try {
            json = Json.parse(text);
        } catch (ApiException e) {
            return inSingleValueExpr(key, value);
        }
        if (json.isArray() && json.valueStream().allMatch(JsonNode::isString)) {
            return inArrayExpr(key, CelValue.constant(json));
        }
        if (text.isBlank() || (!negated && key.kind().isString())) {
            return inSingleValueExpr(key, value);
        }
        throw new NotConvertibleException(
                "the value '" + text + "' of a set operator is JSON, but not an array of strings");
    }

    /** CEL cannot parse JSON or ranges in general, so the forms that are not handled are errors. */
    private String inVariableExpr(CelValue key, CelValue value) {
        // JSON that is not an array makes every operator false, unless it equals the only key of a positive one.
        String inScalar = negated
                ? Cel.FALSE
                : Cel.all(
                        key.kind() == Kind.LIST ? Cel.call(key.cel(), "size") + " == 1" : Cel.TRUE,
                        inSingleValueExpr(key, value));
        String single = Cel.failAsUnsupportedIf(
                matchesExpr(value, JSON_VALUE_START_REGEX + "|" + ScalarPatternTranslator.ANY_RANGE_REGEX),
                "a variable holds a range, or JSON other than an array of strings without escapes",
                Cel.booleanConditional(matchesExpr(value, JSON_SCALAR_REGEX), inScalar, inSingleValueExpr(key, value)));
        CelValue parsed = CelValue.of(
                Cel.call(value.cel(), "findAll", "'\"[^\"]*\"'") + ".map(quoted, quoted.replace('\"', ''))",
                JsonShape.listOf(JsonShape.of(Kind.STRING)));
        return value.kind() == Kind.STRING
                ? Cel.booleanConditional(matchesExpr(value, STRING_ARRAY_REGEX), inArrayExpr(key, parsed), single)
                : single;
    }

    private static String matchesExpr(CelValue text, String regex) {
        return Cel.call(text.cel(), "matches", Cel.stringLiteral(regex));
    }

    private String inArrayExpr(CelValue key, CelValue array) {
        return Cel.booleanConditional(
                key.testIfKindExpr(Kind.LIST, _ -> Cel.TRUE),
                translateKeys(key, each -> inListExpr(each, array)),
                translateKeys(
                        key, each -> JmesFunction.listContainsExpr(each.asText().cel(), array)));
    }

    private String inSingleValueExpr(CelValue key, CelValue value) {
        return Cel.booleanConditional(
                key.testIfKindExpr(Kind.LIST, _ -> Cel.TRUE),
                translateKeys(key, each -> inListExpr(each, CelValue.list(List.of(value)))),
                translateKeys(key, each -> Wildcards.matchesExpr(each.asText(), value)));
    }
}
