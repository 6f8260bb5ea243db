package io.davit.builtin.workloads;

import io.davit.model.error.Quoted;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** A number that older versions of the API have as a field, and that lives on in an annotation. */
final class AnnotatedNumber {

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]{1,100}");

    private AnnotatedNumber() {}

    /** Why the text is no such number; empty when it is one. */
    static String problem(String text) {
        if (isLong(text)) {
            return "";
        }
        boolean isNumber = NUMBER.matcher(text).matches();
        return "strconv.ParseInt: parsing " + Quoted.of(text) + ": "
                + (isNumber ? "value out of range" : "invalid syntax");
    }

    /** 0 for what is none. */
    static long of(String text) {
        return isLong(text) ? Long.parseLong(text) : 0;
    }

    private static boolean isLong(String text) {
        return NUMBER.matcher(text).matches() && new BigInteger(text).bitLength() < Long.SIZE;
    }
}
