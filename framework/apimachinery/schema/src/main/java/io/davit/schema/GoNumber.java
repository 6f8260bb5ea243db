package io.davit.schema;

import java.math.BigDecimal;
import tools.jackson.databind.JsonNode;

/** Formats numbers in messages like Go: integers plainly, others like {@code %v} of a float64, with an exponent from a million on. */
public final class GoNumber {

    private static final double MAX_SAFE_INTEGER = 9007199254740991d;
    private static final int SCIENTIFIC_NOTATION_EXPONENT = 6;
    private static final double EPSILON = 1e-9;

    private GoNumber() {}

    public static String text(JsonNode number) {
        return number.isIntegralNumber() ? number.numberValue().toString() : text(number.doubleValue());
    }

    static String text(double value) {
        if (value == 0) {
            return "0";
        }
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = exact.precision() - exact.scale() - 1;
        if (exponent >= -4 && exponent < SCIENTIFIC_NOTATION_EXPONENT) {
            return exact.toPlainString();
        }
        String digits = exact.unscaledValue().abs().toString();
        String mantissa = digits.length() == 1 ? digits : digits.charAt(0) + "." + digits.substring(1);
        return (exact.signum() < 0 ? "-" : "") + mantissa + "e" + (exponent < 0 ? "-" : "+")
                + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
    }

    /** Returns whether a double is an integer that JSON can represent exactly. */
    static boolean isSafeInteger(double value) {
        if (!(Math.abs(value) <= MAX_SAFE_INTEGER)) {
            return false;
        }
        double truncated = value < 0 ? Math.ceil(value) : Math.floor(value);
        return value == truncated || Math.abs(value - truncated) / (Math.abs(value) + Math.abs(truncated)) < EPSILON;
    }
}
