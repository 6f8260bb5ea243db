package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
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
final class ScalarPattern {

    private static final String BOUND = "([-+]?\\d+(?:\\.\\d+)?[A-Za-z]*)";
    private static final Pattern RANGE = Pattern.compile(BOUND + "(!?)-" + BOUND);
    private static final Pattern OPERATOR = Pattern.compile("(?s)(?=..)([<>]=?|!)(.*)");

    /** Text that only the same string matches. */
    private static final Pattern WORD = Pattern.compile("(?!true$|false$)[A-Za-z][\\w./:-]*");

    /** A regular expression for the generated CEL. */
    static final String ANY_RANGE = "^[-+]?[0-9.]+[A-Za-z]*-[-+]?[0-9.]+[A-Za-z]*$";

    private ScalarPattern() {}

    static boolean isRange(String pattern) {
        return RANGE.matcher(pattern).matches() && !pattern.contains("!");
    }

    /** Tests a value, or each element of a list. {@link Term#NULL} stands for a missing value. */
    static String test(Term value, JsonNode pattern, Template template) {
        Function<Term, String> test;
        if (pattern.isString()) {
            String masked = template.mask(pattern.asString());
            Term whole = template.term(masked);
            if (whole.constantText() instanceof String text) {
                test = each -> test(each, text, Term::constant);
            } else {
                template.variablesIn(masked).forEach(each -> requireLiteral(each, pattern));
                test = each -> whole.kind().isString()
                        ? test(each, masked, part -> template.term(part).text())
                        : testTyped(each, whole);
            }
        } else {
            test = each -> testTyped(each, Term.constant(pattern));
        }
        if (value.kind() == Kind.NULL) {
            return test.apply(value);
        }
        if (value.kind() == Kind.ANY && WORD.matcher(pattern.asString("")).matches()) {
            return Loop.allOf(Loop.asList(value), each -> Cel.in(each.cel(), List.of(pattern.asString())));
        }
        if (pattern.isString() && dependsOnNumberFormat(pattern.asString())) {
            value.shape().requireKnown("the pattern " + pattern);
        }
        return Loop.allOf(
                Loop.asList(value),
                element -> element.test(each -> onlyScalars(each, test.apply(each)), test.apply(Term.NULL)));
    }

    /** Kyverno formats integers and floating-point numbers differently before it applies wildcards or parses a duration. */
    private static boolean dependsOnNumberFormat(String pattern) {
        return Stream.of(pattern.split("[|&!<>= ]", -1))
                .anyMatch(each -> each.matches(".*\\d([num]?s|h)")
                        || (Wildcards.occurIn(each)
                                && each.matches("[-+.0-9Ee*?]+")
                                && !each.matches("\\*|\\?\\*|\\*\\?")));
    }

    /** A map or a list fails every test, also a negated one. */
    private static String onlyScalars(Term value, String test) {
        return Cel.all(
                Cel.not(value.ifKind(Kind.MAP, _ -> Cel.TRUE)), Cel.not(value.ifKind(Kind.LIST, _ -> Cel.TRUE)), test);
    }

    private static void requireLiteral(Term variable, JsonNode pattern) {
        if (Wildcards.canOccurIn(variable)
                || variable.kind().isContainer()
                || !variable.present().equals(Cel.TRUE)
                || (variable.constantText() instanceof String text && text.matches(".*[|&!<>].*"))) {
            throw new NotConvertibleException(
                    "a variable in the pattern " + pattern + " can contain operators; use a deny condition");
        }
    }

    private static String testTyped(Term value, Term pattern) {
        if (pattern.kind() == Kind.NULL) {
            return value.kind() == Kind.NULL
                    ? Cel.TRUE
                    : Cel.any(Stream.of("0", "\"\"", Cel.FALSE)
                            .map(zero -> JmesPath.equal(value, Term.constant(Json.parse(zero))))
                            .toList());
        }
        return Cel.any(
                JmesPath.equal(value, pattern),
                pattern.ifKind(
                        Kind.NUMBER,
                        number -> value.ifKind(
                                Kind.STRING,
                                text -> Cel.all(Amounts.isNumber(text), Amounts.compareNumbers(text, "==", number)))));
    }

    /**
     * Tests a scalar against a string pattern.
     *
     * @param operands translates the parts between the operators
     */
    static String test(Term value, String pattern, Function<String, Term> operands) {
        if (value.kind().isContainer()) {
            return Cel.FALSE;
        }
        List<String> alternatives =
                Stream.of(pattern.split("\\|", -1)).map(String::strip).toList();
        if (value.kind() != Kind.NULL
                && value.kind() != Kind.BOOL
                && alternatives.stream()
                        .allMatch(each -> each.matches("[A-Za-z][^&]*")
                                && operands.apply(each).value() != null)) {
            return Wildcards.matchesAny(value.text(), alternatives);
        }
        // A value that equals the pattern always matches. That matters for text that only looks like an operation.
        String verbatim = value.kind() != Kind.NULL
                        && (pattern.matches("[^!<>*]*&[^!<>*]*")
                                || (value.kind().isString() && isRange(pattern)))
                ? JmesPath.equal(value, operands.apply(pattern))
                : Cel.FALSE;
        return Cel.any(
                verbatim,
                Cel.any(alternatives.stream()
                        .map(each -> Cel.all(Stream.of(each.split("&", -1))
                                .map(part -> testOperator(value, part.strip(), operands))
                                .toList()))
                        .toList()));
    }

    private static String testOperator(Term value, String pattern, Function<String, Term> operands) {
        Matcher range = RANGE.matcher(pattern);
        if (range.matches()) {
            Term low = Term.constant(range.group(1));
            Term high = Term.constant(range.group(3));
            return range.group(2).isEmpty()
                    ? Cel.all(compare(value, ">=", low), compare(value, "<=", high))
                    : Cel.any(compare(value, "<", low), compare(value, ">", high));
        }
        if (pattern.matches("(__variable\\d+__|\\d+)-(__variable\\d+__|\\d+)|[\\w.+-]+!-[\\w.+-]+")
                && operands.apply(pattern).kind() != Kind.NAME) {
            throw new NotConvertibleException("a range with variables is not supported; use >= and <=");
        }
        Matcher operator = OPERATOR.matcher(pattern);
        return operator.matches()
                ? compare(
                        value,
                        operator.group(1).replace("!", "!="),
                        operands.apply(operator.group(2).strip()))
                : equal(value, operands.apply(pattern));
    }

    /** A name or a label value such as {@code 1-5} would be a range to Kyverno. */
    private static String equal(Term value, Term operand) {
        if (operand.value() != null || operand.kind() != Kind.LITERAL) {
            return compare(value, "==", operand);
        }
        return Cel.any(
                compare(value.kind() == Kind.NULL ? Term.constant("0") : value, "==", operand),
                Cel.unsupportedIf(
                        Cel.call(operand.cel(), "matches", Cel.string(ANY_RANGE)),
                        "a variable holds a range",
                        Cel.FALSE));
    }

    /** Kyverno tries durations, then quantities, then text. As an amount, a missing value is zero. */
    private static String compare(Term value, String operator, Term operand) {
        String asText = switch (value.kind() == Kind.NULL ? "" : operator) {
            case "==" -> matches(value, operand);
            case "!=" -> Cel.not(matches(value, operand));
            default -> Cel.FALSE;
        };
        if (value.kind() == Kind.BOOL || operand.kind() == Kind.NAME || operand.kind() == Kind.STRING) {
            return asText;
        }
        if (value.kind() == Kind.NUMBER && Amounts.isNumber(operand).equals(Cel.TRUE)) {
            return Amounts.compareNumbers(value, operator, operand);
        }
        Term text = value.kind() == Kind.NULL ? Term.constant("0") : value.text();
        String quantities = Cel.all(Amounts.isQuantity(text), Amounts.isQuantity(operand));
        String durations = value.kind() == Kind.INT_OR_STRING || operand.kind() == Kind.QUANTITY
                ? Cel.FALSE
                : Cel.all(isDuration(text), isDuration(operand));
        return Cel.choose(
                quantities,
                Amounts.compareQuantities(text, operator, operand),
                Cel.choose(durations, Amounts.compareDurations(text, operator, operand), asText));
    }

    private static String isDuration(Term text) {
        return Cel.any(Wildcards.matchesAny(text, List.of("0")), Amounts.isDuration(text));
    }

    private static String matches(Term value, Term pattern) {
        return value.kind() == Kind.BOOL
                ? Cel.choose(
                        value.isTrue(),
                        Wildcards.matches(Term.constant(Cel.TRUE), pattern),
                        Wildcards.matches(Term.constant(Cel.FALSE), pattern))
                : Wildcards.matches(value.text(), pattern);
    }
}
