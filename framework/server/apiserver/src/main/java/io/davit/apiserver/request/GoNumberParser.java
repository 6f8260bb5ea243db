package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.math.BigInteger;

/** Parses decimal numbers like Go's {@code strconv}, with the same error messages. */
final class GoNumberParser {

    private static final BigInteger UNSIGNED_MAX = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);

    private GoNumberParser() {}

    static long parseInt(String text) {
        boolean signed = text.startsWith("-") || text.startsWith("+");
        if (!isDigits(signed ? text.substring(1) : text)) {
            throw ApiException.badRequest(syntaxError("ParseInt", text));
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest(rangeError("ParseInt", text));
        }
    }

    /** Validates an unsigned 64-bit number. Returns the error, or an empty string. */
    static String validateUnsigned(String text) {
        if (!isDigits(text)) {
            return syntaxError("ParseUint", text);
        }
        return text.length() > 19 && !isInRange(text) ? rangeError("ParseUint", text) : "";
    }

    /** Parses an unsigned decimal number, clamped to {@link Long#MAX_VALUE}. An empty string is 0. */
    static long parseClamped(String digits) {
        if (digits.isEmpty()) {
            return 0;
        }
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            return Long.MAX_VALUE;
        }
    }

    private static boolean isInRange(String digits) {
        int start = 0;
        while (start < digits.length() - 1 && digits.charAt(start) == '0') {
            start++;
        }
        // Longer strings cannot fit, and are not parsed because the cost grows with their length.
        return digits.length() - start <= 20 && new BigInteger(digits.substring(start)).compareTo(UNSIGNED_MAX) <= 0;
    }

    private static boolean isDigits(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private static String syntaxError(String function, String text) {
        return "strconv." + function + ": parsing " + Json.quote(text) + ": invalid syntax";
    }

    private static String rangeError(String function, String text) {
        return "strconv." + function + ": parsing " + Json.quote(text) + ": value out of range";
    }
}
