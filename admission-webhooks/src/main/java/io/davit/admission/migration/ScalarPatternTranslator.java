package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.model.json.Json;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Translates a leaf of a Kyverno pattern, such as {@code "!*:latest"}, {@code "<=2Gi"} or {@code "100-200 | 500"}.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/validate/#operators">Operators</a>
 */
final class ScalarPatternTranslator {

    private static final String RANGE_BOUND_REGEX = "([-+]?\\d+(?:\\.\\d+)?[A-Za-z]*)";
    private static final Pattern RANGE_PATTERN = Pattern.compile(RANGE_BOUND_REGEX + "(!?)-" + RANGE_BOUND_REGEX);
    private static final Pattern OPERATOR_PATTERN = Pattern.compile("(?s)(?=..)([<>]=?|!)(.*)");

    /** Text that only the same string matches. */
    private static final Pattern PLAIN_WORD_PATTERN = Pattern.compile("(?!true$|false$)[A-Za-z][\\w./:-]*");

    /** A regular expression for the generated CEL. */
    static final String ANY_RANGE_REGEX = "^[-+]?[0-9.]+[A-Za-z]*-[-+]?[0-9.]+[A-Za-z]*$";

    private ScalarPatternTranslator() {}

    static boolean isRange(String pattern) {
        return RANGE_PATTERN.matcher(pattern).matches() && !pattern.contains("!");
    }

    /** Tests a value, or each element of a list. {@link CelValue#NULL} stands for a missing value. */
    static String translate(CelValue value, JsonNode pattern, VariableTemplate template) {
        Function<CelValue, String> test;
        if (pattern.isString()) {
            String masked = template.maskVariables(pattern.asString());
            CelValue patternTerm = template.translateMasked(masked);
            if (patternTerm.constantString() instanceof String text) {
                test = each -> translate(each, text, CelValue::constant);
            } else {
                template.variablesIn(masked).forEach(each -> requireLiteral(each, pattern));
                test = each -> patternTerm.kind().isString()
                        ? translate(
                                each,
                                masked,
                                part -> template.translateMasked(part).asText())
                        : translateTyped(each, patternTerm);
            }
        } else {
            test = each -> translateTyped(each, CelValue.constant(pattern));
        }
        if (value.kind() == Kind.NULL) {
            return test.apply(value);
        }
        if (value.kind() == Kind.ANY
                && PLAIN_WORD_PATTERN.matcher(pattern.asString("")).matches()) {
            return CelLoop.allOf(CelLoop.asList(value), each -> Cel.in(each.cel(), List.of(pattern.asString())));
        }
        if (pattern.isString() && dependsOnNumberFormat(pattern.asString())) {
            value.shape().requireKnown("the pattern " + pattern);
        }
        return CelLoop.allOf(
                CelLoop.asList(value),
                element -> element.testOrDefaultExpr(
                        each -> isScalarAndPassesExpr(each, test.apply(each)), test.apply(CelValue.NULL)));
    }

    /** Kyverno formats integers and floating-point numbers differently before it applies wildcards or parses a duration. */
    private static boolean dependsOnNumberFormat(String pattern) {
        return Stream.of(pattern.split("[|&!<>= ]", -1))
                .anyMatch(each -> each.matches(".*\\d([num]?s|h)")
                        || (Wildcards.containsWildcard(each)
                                && each.matches("[-+.0-9Ee*?]+")
                                && !each.matches("\\*|\\?\\*|\\*\\?")));
    }

    /** A map or a list fails every test, also a negated one. */
    private static String isScalarAndPassesExpr(CelValue value, String test) {
        return Cel.all(
                Cel.not(value.testIfKindExpr(Kind.MAP, _ -> Cel.TRUE)),
                Cel.not(value.testIfKindExpr(Kind.LIST, _ -> Cel.TRUE)),
                test);
    }

    private static void requireLiteral(CelValue variable, JsonNode pattern) {
        if (Wildcards.mayContainWildcard(variable)
                || variable.kind().isContainer()
                || !variable.hasValueExpr().equals(Cel.TRUE)
                || (variable.constantString() instanceof String text && text.matches(".*[|&!<>].*"))) {
            throw new NotConvertibleException(
                    "a variable in the pattern " + pattern + " can contain operators; use a deny condition");
        }
    }

    private static String translateTyped(CelValue value, CelValue pattern) {
        if (pattern.kind() == Kind.NULL) {
            return value.kind() == Kind.NULL
                    ? Cel.TRUE
                    : Cel.any(Stream.of("0", "\"\"", Cel.FALSE)
                            .map(zero -> JmesPath.equalExpr(value, CelValue.constant(Json.parse(zero))))
                            .toList());
        }
        return Cel.any(
                JmesPath.equalExpr(value, pattern),
                pattern.testIfKindExpr(
                        Kind.NUMBER,
                        number -> value.testIfKindExpr(
                                Kind.STRING,
                                text -> Cel.all(
                                        TypedComparisons.isNumberExpr(text),
                                        TypedComparisons.compareNumbersExpr(text, "==", number)))));
    }

    /**
     * Tests a scalar against a string pattern.
     *
     * @param operands translates the parts between the operators
     */
    static String translate(CelValue value, String pattern, Function<String, CelValue> operands) {
        if (value.kind().isContainer()) {
            return Cel.FALSE;
        }
        List<String> alternatives =
                Stream.of(pattern.split("\\|", -1)).map(String::strip).toList();
        if (value.kind() != Kind.NULL
                && value.kind() != Kind.BOOL
                && alternatives.stream()
                        .allMatch(each -> each.matches("[A-Za-z][^&]*")
                                && operands.apply(each).constantValue() != null)) {
            return Wildcards.matchesAnyExpr(value.asText(), alternatives);
        }
        // A value that equals the pattern always matches. That matters for text that only looks like an operation.
        String verbatim = value.kind() != Kind.NULL
                        && (pattern.matches("[^!<>*]*&[^!<>*]*")
                                || (value.kind().isString() && isRange(pattern)))
                ? JmesPath.equalExpr(value, operands.apply(pattern))
                : Cel.FALSE;
        return Cel.any(
                verbatim,
                Cel.any(alternatives.stream()
                        .map(each -> Cel.all(Stream.of(each.split("&", -1))
                                .map(part -> translateOperator(value, part.strip(), operands))
                                .toList()))
                        .toList()));
    }

    private static String translateOperator(CelValue value, String pattern, Function<String, CelValue> operands) {
        Matcher range = RANGE_PATTERN.matcher(pattern);
        if (range.matches()) {
            CelValue low = CelValue.constant(range.group(1));
            CelValue high = CelValue.constant(range.group(3));
            return range.group(2).isEmpty()
                    ? Cel.all(compareExpr(value, ">=", low), compareExpr(value, "<=", high))
                    : Cel.any(compareExpr(value, "<", low), compareExpr(value, ">", high));
        }
        if (pattern.matches("(__variable\\d+__|\\d+)-(__variable\\d+__|\\d+)|[\\w.+-]+!-[\\w.+-]+")
                && operands.apply(pattern).kind() != Kind.NAME) {
            throw new NotConvertibleException("a range with variables is not supported; use >= and <=");
        }
        Matcher operator = OPERATOR_PATTERN.matcher(pattern);
        return operator.matches()
                ? compareExpr(
                        value,
                        operator.group(1).replace("!", "!="),
                        operands.apply(operator.group(2).strip()))
                : equalExpr(value, operands.apply(pattern));
    }

    /** A name or a label value such as {@code 1-5} would be a range to Kyverno. */
    private static String equalExpr(CelValue value, CelValue operand) {
        if (operand.constantValue() != null || operand.kind() != Kind.LITERAL) {
            return compareExpr(value, "==", operand);
        }
        return Cel.any(
                compareExpr(value.kind() == Kind.NULL ? CelValue.constant("0") : value, "==", operand),
                Cel.failAsUnsupportedIf(
                        Cel.call(operand.cel(), "matches", Cel.stringLiteral(ANY_RANGE_REGEX)),
                        "a variable holds a range",
                        Cel.FALSE));
    }

    /** Kyverno tries durations, then quantities, then strings. As a duration or quantity, a missing value is zero. */
    private static String compareExpr(CelValue value, String operator, CelValue operand) {
        String asText = switch (value.kind() == Kind.NULL ? "" : operator) {
            case "==" -> matchesExpr(value, operand);
            case "!=" -> Cel.not(matchesExpr(value, operand));
            default -> Cel.FALSE;
        };
        if (value.kind() == Kind.BOOL || operand.kind() == Kind.NAME || operand.kind() == Kind.STRING) {
            return asText;
        }
        if (value.kind() == Kind.NUMBER
                && TypedComparisons.isNumberExpr(operand).equals(Cel.TRUE)) {
            return TypedComparisons.compareNumbersExpr(value, operator, operand);
        }
        CelValue text = value.kind() == Kind.NULL ? CelValue.constant("0") : value.asText();
        String quantities = Cel.all(TypedComparisons.isQuantityExpr(text), TypedComparisons.isQuantityExpr(operand));
        String durations = value.kind() == Kind.INT_OR_STRING || operand.kind() == Kind.QUANTITY
                ? Cel.FALSE
                : Cel.all(isDurationExpr(text), isDurationExpr(operand));
        return Cel.booleanConditional(
                quantities,
                TypedComparisons.compareQuantitiesExpr(text, operator, operand),
                Cel.booleanConditional(
                        durations, TypedComparisons.compareDurationsExpr(text, operator, operand), asText));
    }

    private static String isDurationExpr(CelValue text) {
        return Cel.any(Wildcards.matchesAnyExpr(text, List.of("0")), TypedComparisons.isDurationExpr(text));
    }

    private static String matchesExpr(CelValue value, CelValue pattern) {
        return value.kind() == Kind.BOOL
                ? Cel.booleanConditional(
                        value.isTrueExpr(),
                        Wildcards.matchesExpr(CelValue.constant(Cel.TRUE), pattern),
                        Wildcards.matchesExpr(CelValue.constant(Cel.FALSE), pattern))
                : Wildcards.matchesExpr(value.asText(), pattern);
    }
}
