package io.davit.builtin.workloads;

import io.davit.model.error.Quoted;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Parses a numeric annotation that replaces a field of older API versions. */
final class NumericAnnotation {

    private static final Pattern INTEGER_PATTERN = Pattern.compile("[-+]?[0-9]{1,100}");

    private NumericAnnotation() {}

    /** Returns the parse error; empty if the string is a valid number. */
    static String findParseError(String value) {
        if (isLong(value)) {
            return "";
        }
        boolean isNumber = INTEGER_PATTERN.matcher(value).matches();
        return "strconv.ParseInt: parsing " + Quoted.of(value) + ": "
                + (isNumber ? "value out of range" : "invalid syntax");
    }

    /** Returns the number, or 0 if the string is invalid. */
    static long parseOrZero(String value) {
        return isLong(value) ? Long.parseLong(value) : 0;
    }

    private static boolean isLong(String value) {
        return INTEGER_PATTERN.matcher(value).matches() && new BigInteger(value).bitLength() < Long.SIZE;
    }
}
