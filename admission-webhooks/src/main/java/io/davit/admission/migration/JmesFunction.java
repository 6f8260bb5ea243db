package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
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
    private final List<Term> arguments;
    private final List<Term> consumedArguments = new ArrayList<>();

    JmesFunction(String name, List<Term> arguments) {
        this.name = name;
        this.arguments = arguments;
    }

    Term translate() {
        Term result = switch (name) {
            case "length" ->
                Term.of(Cel.call(nextArgument(Kind.STRING, Kind.LIST, Kind.MAP).cel(), "size"), Kind.NUMBER);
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
            case "starts_with" -> Term.of(Cel.call(nextString(), "startsWith", nextString()), Kind.BOOL);
            case "ends_with" -> Term.of(Cel.call(nextString(), "endsWith", nextString()), Kind.BOOL);
            case "to_lower" -> changeCase(nextArgument(Kind.STRING), "lowerAscii");
            case "to_upper" -> changeCase(nextArgument(Kind.STRING), "upperAscii");
            case "join" -> translateJoin(nextString(), nextArgument(Kind.LIST));
            case "split" -> translateSplit(nextArgument(Kind.STRING), nextString());
            case "replace_all" -> Term.of(Cel.call(nextString(), "replace", nextString(), nextString()), Kind.STRING);
            case "replace" ->
                Term.of(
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
        return result.dependingOn(consumedArguments);
    }

    private Term nextNullableArgument() {
        if (consumedArguments.size() == arguments.size()) {
            throw unsupportedFunctionError("has too few arguments");
        }
        consumedArguments.add(arguments.get(consumedArguments.size()));
        return consumedArguments.getLast();
    }

    private Term nextArgument(Kind... kinds) {
        Term argument = nextNullableArgument().withNullAsError();
        String accepted = argument.testExpr(
                value -> Cel.any(Stream.of(kinds)
                        .map(kind -> value.ifKindExpr(kind, _ -> Cel.TRUE))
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

    private Term requireScalar(Term term) {
        if (term.kind() == Kind.ANY || term.kind().isContainer()) {
            throw unsupportedFunctionError("is supported only for fields that are known to be scalars");
        }
        return term;
    }

    private NotConvertibleException unsupportedFunctionError(String reason) {
        return new NotConvertibleException("the JMESPath function " + name + " " + reason);
    }

    private static Term translateKeys(Term map) {
        return Term.of(
                Cel.call(map.cel(), "map", "key", "key"),
                Shape.listOf(Shape.of(map.shape().keyKind())));
    }

    /** Tests whether a list has a value. For the keys of a map, the map itself is tested. */
    static String isElementExpr(String value, Term list) {
        return Cel.compare(
                value,
                "in",
                CelSyntax.isPrimary(list.cel()) ? list.cel().replaceFirst("\\.map\\(key, key\\)$", "") : list.cel());
    }

    private static Term translateContains(Term subject, Term search) {
        return Term.of(
                search.testExpr(
                        value -> Cel.any(
                                subject.ifKindExpr(
                                        Kind.STRING,
                                        text -> value.ifKindExpr(
                                                Kind.STRING, part -> Cel.call(text.cel(), "contains", part.cel()))),
                                subject.ifKindExpr(Kind.LIST, list -> isElementExpr(value.cel(), list))),
                        Cel.FALSE),
                Kind.BOOL);
    }

    private static Term translateItems(Term map, String key, String value) {
        CelLoop loop = new CelLoop(translateSort(translateKeys(map)));
        Term entry = Term.map(List.of(
                Map.entry(Term.constant(key), loop.element()),
                Map.entry(Term.constant(value), map.field(loop.element()).assumePresent())));
        return Term.of(
                loop.map(Cel.TRUE, entry.cel()),
                Shape.listOf(entry.shape().withRequiredField(key).withRequiredField(value)));
    }

    private static Term translateLabelMatch(Term selector, Term labels) {
        CelLoop keys = CelLoop.overKeys(selector);
        return Term.of(
                keys.all(JmesPath.equalExpr(
                        labels.field(keys.element()),
                        selector.field(keys.element()).assumePresent())),
                Kind.BOOL);
    }

    private static Term translateSort(Term list) {
        return Term.of("dyn(" + list.cel() + ").sort()", list.shape());
    }

    private Term translateMinOrMax(Term list) {
        return Term.of(Cel.call("dyn(" + list.cel() + ")", name), list.shape().element())
                .presentIf(list.truthyExpr());
    }

    private Term translateNotNull() {
        Term first = nextNullableArgument();
        return consumedArguments.size() == arguments.size()
                ? first
                : Term.choice(first.presentExpr(), first.assumePresent(), translateNotNull());
    }

    private static Term toArray(Term value) {
        Term list = CelLoop.asList(value.assumePresent());
        return value.presentExpr().equals(Cel.TRUE)
                ? list
                : Term.of(
                        Cel.conditional(value.presentExpr(), list.cel(), "[dyn(null)]"),
                        Shape.listOf(list.shape().element().withPresence(Shape.Presence.NULLABLE)));
    }

    private static Term toNumber(Term value) {
        return value.kind() == Kind.NUMBER
                ? value
                : Term.of("double(" + value.cel() + ")", Kind.NUMBER)
                        .presentIf(value.testExpr(each -> TypedComparisons.isNumberExpr(each.asText()), Cel.FALSE));
    }

    private Term translateArithmetic(String operator) {
        Term left = nextArgument(Kind.NUMBER);
        Term right = nextArgument(Kind.NUMBER);
        if (left.kind().or(right.kind()) != Kind.NUMBER) {
            throw unsupportedFunctionError("is supported only for fields that are known to be numbers");
        }
        boolean integers = Stream.of(left, right).allMatch(each -> each.cel().matches("-?\\d+|.*\\.size\\(\\)"));
        return Term.of(
                integers
                        ? Cel.compare(left.cel(), operator, right.cel())
                        : "double(%s) %s double(%s)".formatted(left.cel(), operator, right.cel()),
                Kind.NUMBER);
    }

    /** Returns the kind of a string that is derived from another one. */
    private static Kind derivedStringKind(Term text) {
        return text.kind() == Kind.STRING || text.kind() == Kind.ANY ? Kind.STRING : Kind.LITERAL;
    }

    private Term changeCase(Term text, String function) {
        if (derivedStringKind(text) == Kind.STRING) {
            throw unsupportedFunctionError(
                    "is supported only for names and label values, because CEL changes only ASCII letters");
        }
        return Term.of(Cel.call(text.cel(), function), derivedStringKind(text));
    }

    private static Term translateJoin(String separator, Term list) {
        return Term.of(Cel.call(list.cel(), "join", separator), Kind.STRING);
    }

    private static Term translateSplit(Term text, String separator) {
        return Term.of(Cel.call(text.cel(), "split", separator), Shape.listOf(Shape.of(derivedStringKind(text))));
    }

    private static Term trimPrefix(Term text, String prefix) {
        return Term.of(
                Cel.conditional(
                        Cel.call(text.cel(), "startsWith", prefix),
                        Cel.call(text.cel(), "substring", Cel.call(prefix, "size")),
                        text.cel()),
                derivedStringKind(text));
    }

    private static Term truncate(Term text, String length) {
        return Term.of(
                Cel.conditional(
                        Cel.compare(Cel.call(text.cel(), "size"), ">", length),
                        Cel.call(text.cel(), "substring", "0", length),
                        text.cel()),
                derivedStringKind(text));
    }

    private static Term translateRegexMatch(String regex, Term value) {
        return Term.of(Cel.call(value.asText().cel(), "matches", regex), Kind.BOOL);
    }

    private static Term translatePatternMatch(Term pattern, Term value) {
        return Term.of(Wildcards.matchesExpr(value.asText(), pattern), Kind.BOOL);
    }

    /** CEL can find a match, but not its position or groups. A last group that copies the rest of the text needs neither. */
    private Term replacePrefix(String regex, String text, String replacement) {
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
        return Term.of(
                Cel.conditional(
                        Cel.call(text, "matches", Cel.stringLiteral(regex)),
                        Cel.stringLiteral(replacement) + " + " + rest,
                        text),
                Kind.STRING);
    }
}
