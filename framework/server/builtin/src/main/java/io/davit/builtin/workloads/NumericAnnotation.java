package io.davit.builtin.workloads;

import io.davit.model.error.Quoted;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Parses a numeric annotation that replaces a field of older API versions. */
final class NumericAnnotation {

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]{1,100}");

    private NumericAnnotation() {}

    /** Returns the parse error; empty if the string is a valid number. */
    static String problem(String text) {
        if (isLong(text)) {
            return "";
        }
        boolean isNumber = NUMBER.matcher(text).matches();
        return "strconv.ParseInt: parsing " + Quoted.of(text) + ": "
                + (isNumber ? "value out of range" : "invalid syntax");
    }

    /** Returns the number, or 0 if the string is invalid. */
    static long parseOrZero(String text) {
        return isLong(text) ? Long.parseLong(text) : 0;
    }

    private static boolean isLong(String text) {
        return NUMBER.matcher(text).matches() && new BigInteger(text).bitLength() < Long.SIZE;
    }
}
