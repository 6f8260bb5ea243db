package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Translates a call of a JMESPath function.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/jmespath/">Kyverno's functions</a>
 */
final class JmesFunction {

    private final String name;
    private final List<CelValue> arguments;
    private final List<CelValue> consumedArguments = new ArrayList<>();

    JmesFunction(String name, List<CelValue> arguments) {
        this.name = name;
        this.arguments = arguments;
    }

    CelValue translate() {
        CelValue result = switch (name) {
            case "length" ->
                CelValue.of(
                        Cel.call(nextArgument(Kind.STRING, Kind.LIST, Kind.MAP).cel(), "size"), Kind.NUMBER);
            case "contains" -> translateContains(nextArgument(Kind.STRING, Kind.LIST), nextNullableArgument());
            case "keys" -> translateKeys(nextArgument(Kind.MAP));
            case "values" -> CelLoop.values(nextArgument(Kind.MAP));
            case "items" -> translateItems(nextArgument(Kind.MAP), nextConstant(), nextConstant());
            case "label_match" -> translateLabelMatch(nextArgument(Kind.MAP), nextArgument(Kind.MAP));
            case "sort" -> translateSort(nextArgument(Kind.LIST));
            case "max", "min" -> translateMinOrMax(nextArgument(Kind.LIST));
            case "not_null" -> translateNotNull();
            case "to_array" -> toArray(nextNullableArgument());
            case "to_string" -> requireScalar(nextNullableArgument()).asText();
            case "to_number" -> toNumber(requireScalar(nextNullableArgument()));
            case "add" -> translateArithmetic("+");
            case "subtract" -> translateArithmetic("-");
            case "multiply" -> translateArithmetic("*");
            case "starts_with" -> CelValue.of(Cel.call(nextString(), "startsWith", nextString()), Kind.BOOL);
            case "ends_with" -> CelValue.of(Cel.call(nextString(), "endsWith", nextString()), Kind.BOOL);
            case "to_lower" -> changeCase(nextArgument(Kind.STRING), "lowerAscii");
            case "to_upper" -> changeCase(nextArgument(Kind.STRING), "upperAscii");
            case "join" -> translateJoin(nextString(), nextArgument(Kind.LIST));
            case "split" -> translateSplit(nextArgument(Kind.STRING), nextString());
            case "replace_all" ->
                CelValue.of(Cel.call(nextString(), "replace", nextString(), nextString()), Kind.STRING);
            case "replace" ->
                CelValue.of(
                        Cel.call(
                                nextString(),
                                "replace",
                                nextString(),
                                nextString(),
                                nextArgument(Kind.NUMBER).cel()),
                        Kind.STRING);
            case "trim_prefix" -> trimPrefix(nextArgument(Kind.STRING), nextString());
            case "truncate" ->
                truncate(nextArgument(Kind.STRING), nextArgument(Kind.NUMBER).cel());
            case "regex_match" -> translateRegexMatch(nextString(), nextArgument(Kind.STRING, Kind.NUMBER));
            case "pattern_match" ->
                translatePatternMatch(nextArgument(Kind.STRING), nextArgument(Kind.STRING, Kind.NUMBER));
            case "regex_replace_all", "regex_replace_all_literal" ->
                replacePrefix(nextConstant(), nextString(), nextConstant());
            default -> throw unsupportedFunctionError("has no equivalent in CEL");
        };
        if (consumedArguments.size() != arguments.size()) {
            throw unsupportedFunctionError("has too many arguments");
        }
        return result.validIfAllValid(consumedArguments);
    }

    private CelValue nextNullableArgument() {
        if (consumedArguments.size() == arguments.size()) {
            throw unsupportedFunctionError("has too few arguments");
        }
        consumedArguments.add(arguments.get(consumedArguments.size()));
        return consumedArguments.getLast();
    }

    private CelValue nextArgument(Kind... kinds) {
        CelValue argument = nextNullableArgument().withNullAsError();
        String accepted = argument.testOrDefaultExpr(
                value -> Cel.any(Stream.of(kinds)
                        .map(kind -> value.testIfKindExpr(kind, _ -> Cel.TRUE))
                        .toList()),
                Cel.FALSE);
        if (accepted.equals(Cel.FALSE)) {
            throw unsupportedFunctionError("is not supported for the type of argument " + consumedArguments.size());
        }
        consumedArguments.set(consumedArguments.size() - 1, argument.validIf(accepted));
        return argument.assumePresent();
    }

    private String nextString() {
        return nextArgument(Kind.STRING).cel();
    }

    private String nextConstant() {
        String text = nextArgument(Kind.STRING).constantString();
        if (text == null) {
            throw unsupportedFunctionError("needs a constant as argument " + consumedArguments.size());
        }
        return text;
    }

    private CelValue requireScalar(CelValue term) {
        if (term.kind() == Kind.ANY || term.kind().isContainer()) {
            throw unsupportedFunctionError("is supported only for fields that are known to be scalars");
        }
        return term;
    }

    private NotConvertibleException unsupportedFunctionError(String reason) {
        return new NotConvertibleException("the JMESPath function " + name + " " + reason);
    }

    private static CelValue translateKeys(CelValue map) {
        return CelValue.of(
                Cel.call(map.cel(), "map", "key", "key"),
                JsonShape.listOf(JsonShape.of(map.shape().keyKind())));
    }

    /** Tests whether a list has a value. For the keys of a map, the map itself is tested. */
    static String listContainsExpr(String value, CelValue list) {
        return Cel.compare(
                value,
                "in",
                CelSyntax.isPrimaryExpression(list.cel())
                        ? list.cel().replaceFirst("\\.map\\(key, key\\)$", "")
                        : list.cel());
    }

    private static CelValue translateContains(CelValue subject, CelValue search) {
        return CelValue.of(
                search.testOrDefaultExpr(
                        value -> Cel.any(
                                subject.testIfKindExpr(
                                        Kind.STRING,
                                        text -> value.testIfKindExpr(
                                                Kind.STRING, part -> Cel.call(text.cel(), "contains", part.cel()))),
                                subject.testIfKindExpr(Kind.LIST, list -> listContainsExpr(value.cel(), list))),
                        Cel.FALSE),
                Kind.BOOL);
    }

    private static CelValue translateItems(CelValue map, String key, String value) {
        CelLoop loop = new CelLoop(translateSort(translateKeys(map)));
        CelValue entry = CelValue.map(List.of(
                Map.entry(CelValue.constant(key), loop.element()),
                Map.entry(CelValue.constant(value), map.field(loop.element()).assumePresent())));
        return CelValue.of(
                loop.map(Cel.TRUE, entry.cel()),
                JsonShape.listOf(entry.shape().withRequiredField(key).withRequiredField(value)));
    }

    private static CelValue translateLabelMatch(CelValue selector, CelValue labels) {
        CelLoop keys = CelLoop.overKeys(selector);
        return CelValue.of(
                keys.all(JmesPath.equalExpr(
                        labels.field(keys.element()),
                        selector.field(keys.element()).assumePresent())),
                Kind.BOOL);
    }

    private static CelValue translateSort(CelValue list) {
        return CelValue.of("dyn(" + list.cel() + ").sort()", list.shape());
    }

    private CelValue translateMinOrMax(CelValue list) {
        return CelValue.of(
                        Cel.call("dyn(" + list.cel() + ")", name), list.shape().element())
                .withValueIf(list.truthyExpr());
    }

    private CelValue translateNotNull() {
        CelValue first = nextNullableArgument();
        return consumedArguments.size() == arguments.size()
                ? first
                : CelValue.conditional(first.hasValueExpr(), first.assumePresent(), translateNotNull());
    }

    private static CelValue toArray(CelValue value) {
        CelValue list = CelLoop.asList(value.assumePresent());
        return value.hasValueExpr().equals(Cel.TRUE)
                ? list
                : CelValue.of(
                        Cel.conditional(value.hasValueExpr(), list.cel(), "[dyn(null)]"),
                        JsonShape.listOf(list.shape().element().withPresence(JsonShape.Presence.NULLABLE)));
    }

    private static CelValue toNumber(CelValue value) {
        return value.kind() == Kind.NUMBER
                ? value
                : CelValue.of("double(" + value.cel() + ")", Kind.NUMBER)
                        .withValueIf(value.testOrDefaultExpr(
                                each -> TypedComparisons.isNumberExpr(each.asText()), Cel.FALSE));
    }

    private CelValue translateArithmetic(String operator) {
        CelValue left = nextArgument(Kind.NUMBER);
        CelValue right = nextArgument(Kind.NUMBER);
        if (left.kind().or(right.kind()) != Kind.NUMBER) {
            throw unsupportedFunctionError("is supported only for fields that are known to be numbers");
        }
        boolean integers = Stream.of(left, right).allMatch(each -> each.cel().matches("-?\\d+|.*\\.size\\(\\)"));
        return CelValue.of(
                integers
                        ? Cel.compare(left.cel(), operator, right.cel())
                        : "double(%s) %s double(%s)".formatted(left.cel(), operator, right.cel()),
                Kind.NUMBER);
    }

    /** Returns the kind of a string that is derived from another one. */
    private static Kind derivedStringKind(CelValue text) {
        return text.kind() == Kind.STRING || text.kind() == Kind.ANY ? Kind.STRING : Kind.LITERAL;
    }

    private CelValue changeCase(CelValue text, String function) {
        if (derivedStringKind(text) == Kind.STRING && !text.shape().isAsciiString()) {
            throw unsupportedFunctionError(
                    "is supported only for names, capabilities and label values, because CEL changes only ASCII letters");
        }
        return CelValue.of(Cel.call(text.cel(), function), derivedStringKind(text));
    }

    private static CelValue translateJoin(String separator, CelValue list) {
        return CelValue.of(Cel.call(list.cel(), "join", separator), Kind.STRING);
    }

    private static CelValue translateSplit(CelValue text, String separator) {
        return CelValue.of(
                Cel.call(text.cel(), "split", separator), JsonShape.listOf(JsonShape.of(derivedStringKind(text))));
    }

    private static CelValue trimPrefix(CelValue text, String prefix) {
        return CelValue.of(
                Cel.conditional(
                        Cel.call(text.cel(), "startsWith", prefix),
                        Cel.call(text.cel(), "substring", Cel.call(prefix, "size")),
                        text.cel()),
                derivedStringKind(text));
    }

    private static CelValue truncate(CelValue text, String length) {
        return CelValue.of(
                Cel.conditional(
                        Cel.compare(Cel.call(text.cel(), "size"), ">", length),
                        Cel.call(text.cel(), "substring", "0", length),
                        text.cel()),
                derivedStringKind(text));
    }

    private static CelValue translateRegexMatch(String regex, CelValue value) {
        return CelValue.of(Cel.call(value.asText().cel(), "matches", regex), Kind.BOOL);
    }

    private static CelValue translatePatternMatch(CelValue pattern, CelValue value) {
        return CelValue.of(Wildcards.matchesExpr(value.asText(), pattern), Kind.BOOL);
    }

    /** CEL can find a match, but not its position or groups. A last group that copies the rest of the text needs neither. */
    private CelValue replacePrefix(String regex, String text, String replacement) {
        boolean expands = !name.endsWith("literal");
        String structure = regex.replaceAll("\\\\.", "x")
                .replaceAll("\\[\\^?]?[^]]*]", "x")
                .replaceAll("[^()|?:]", "x");
        long groups =
                structure.replace("(?:", "").chars().filter(each -> each == '(').count();
        String prefix = regex.replaceFirst("(?<!\\\\)\\(\\.\\*\\)\\$?$", "");
        for (String reference : List.of("$" + groups, "${" + groups + "}")) {
            if (expands && !prefix.equals(regex) && replacement.endsWith(reference)) {
                return replacePrefix(prefix, text, replacement.substring(0, replacement.length() - reference.length()));
            }
        }
        if (!regex.startsWith("^")
                || CelSyntax.maskNestedContent(structure).contains("|")
                || (expands && replacement.contains("$"))) {
            throw unsupportedFunctionError("is supported only to replace the start of a string by a constant");
        }
        String rest = Cel.call(text, "substring", Cel.call(text, "find", Cel.stringLiteral(regex)) + ".size()");
        return CelValue.of(
                Cel.conditional(
                        Cel.call(text, "matches", Cel.stringLiteral(regex)),
                        Cel.stringLiteral(replacement) + " + " + rest,
                        text),
                Kind.STRING);
    }
}
