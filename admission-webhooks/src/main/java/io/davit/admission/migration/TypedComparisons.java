package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.model.quantity.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/** Compares values as numbers, durations, quantities or versions. */
final class TypedComparisons {

    private static final String DECIMAL_REGEX = "([0-9]+[.]?[0-9]*|[.][0-9]+)";
    private static final Pattern NUMBER_PATTERN = Pattern.compile("^[-+]?" + DECIMAL_REGEX + "([eE][-+]?[0-9]{1,3})?$");
    private static final Pattern DURATION_PATTERN = Pattern.compile("^[-+]?([0-9]*[.]?[0-9]+([num]?s|m|h))+$");
    private static final Pattern QUANTITY_PATTERN =
            Pattern.compile("[-+]?" + DECIMAL_REGEX + "([KMGTPE]i|[numkMGTPE]|[eE][-+]?[0-9]{1,3})?");
    private static final Pattern VERSION_PATTERN = Pattern.compile("\\d+\\.\\d+\\.\\d+([-+].+)?");
    private static final int MAX_LENGTH = 100;

    private TypedComparisons() {}

    static boolean isQuantityOrDuration(String text) {
        return text.length() < MAX_LENGTH
                && (QUANTITY_PATTERN.matcher(text).matches()
                        || DURATION_PATTERN.matcher(text).matches());
    }

    /** Returns false for a wildcard pattern with a character that no quantity or duration has. */
    static boolean canMatchQuantityOrDuration(CelValue pattern) {
        return !(pattern.constantString() instanceof String text) || text.matches("[-+.0-9KMGTPEinumkesh*?]*");
    }

    static String isQuantityExpr(CelValue string) {
        return string.kind() == Kind.QUANTITY
                ? Cel.TRUE
                : matchesSyntaxExpr(string, QUANTITY_PATTERN, "isQuantity(" + string.cel() + ")");
    }

    static String isDurationExpr(CelValue string) {
        return matchesSyntaxExpr(
                string,
                DURATION_PATTERN,
                Cel.call(string.cel(), "matches", Cel.stringLiteral(DURATION_PATTERN.pattern())));
    }

    static String isNumberExpr(CelValue string) {
        return matchesSyntaxExpr(
                string, NUMBER_PATTERN, Cel.call(string.cel(), "matches", Cel.stringLiteral(NUMBER_PATTERN.pattern())));
    }

    static String isVersionExpr(CelValue string) {
        return matchesSyntaxExpr(string, VERSION_PATTERN, "isSemver(" + string.cel() + ")");
    }

    private static String matchesSyntaxExpr(CelValue string, Pattern syntax, String atRunTime) {
        String text = string.constantString();
        return text == null
                ? atRunTime
                : String.valueOf(
                        text.length() < MAX_LENGTH && syntax.matcher(text).matches());
    }

    /** Compares two numbers, either of which may be written as a string. */
    static String compareNumbersExpr(CelValue left, String operator, CelValue right) {
        String first = numberExpr(left);
        String second = numberExpr(right);
        if (NUMBER_PATTERN.matcher(first).matches()
                && NUMBER_PATTERN.matcher(second).matches()) {
            return evaluateComparison(new BigDecimal(first).compareTo(new BigDecimal(second)), operator);
        }
        // The type checker allows only ordering between an int and a double.
        boolean mixed = operator.matches("[=!]=") && isDouble(first) != isDouble(second);
        return Cel.compare(first, operator, mixed ? "dyn(" + second + ")" : second);
    }

    private static boolean isDouble(String cel) {
        return cel.startsWith("double(") || cel.matches("-?\\d+\\.\\d+");
    }

    private static String numberExpr(CelValue term) {
        String text = term.constantString();
        if (text != null && isNumberExpr(term).equals(Cel.TRUE)) {
            return new BigDecimal(text).stripTrailingZeros().toPlainString();
        }
        return term.kind() == Kind.NUMBER ? term.cel() : "double(" + term.cel() + ")";
    }

    static String compareQuantitiesExpr(CelValue left, String operator, CelValue right) {
        String first = left.constantString();
        String second = right.constantString();
        if (first != null
                && second != null
                && Cel.all(isQuantityExpr(left), isQuantityExpr(right)).equals(Cel.TRUE)) {
            return evaluateComparison(Quantity.parse(first).compareTo(Quantity.parse(second)), operator);
        }
        return "quantity(%s).compareTo(quantity(%s)) %s 0".formatted(left.cel(), right.cel(), operator);
    }

    static String compareDurationsExpr(CelValue left, String operator, CelValue right) {
        return "duration(%s) %s duration(%s)".formatted(left.cel(), operator, right.cel());
    }

    /** Converts a number into a duration string. */
    static CelValue secondsToDuration(CelValue number) {
        return VariableTemplate.join(List.of(number, CelValue.constant("s")));
    }

    static String compareVersionsExpr(CelValue left, String operator, CelValue right) {
        return "semver(%s).compareTo(semver(%s)) %s 0".formatted(left.cel(), right.cel(), operator);
    }

    private static String evaluateComparison(int order, String operator) {
        return String.valueOf(
                operator.equals("!=") ? order != 0 : operator.contains(order == 0 ? "=" : order < 0 ? "<" : ">"));
    }
}
