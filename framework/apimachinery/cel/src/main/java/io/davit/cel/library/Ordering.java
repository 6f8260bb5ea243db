package io.davit.cel.library;

import io.davit.cel.value.Bytes;
import io.davit.cel.value.Numeric;
import java.time.Duration;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/** Compares two values of the same type. */
final class Ordering {

    private Ordering() {}

    /** Returns a negative number, zero or a positive number, or null if the values are not comparable. */
    static @Nullable Integer compareOrNull(Object a, Object b) {
        if (Numeric.isNumber(a) && Numeric.isNumber(b)) {
            return Numeric.compare(a, b);
        }
        if (a instanceof String left && b instanceof String right) {
            return compare(left, right);
        }
        if (a instanceof OffsetDateTime left && b instanceof OffsetDateTime right) {
            return left.toInstant().compareTo(right.toInstant());
        }
        if (a instanceof Duration left && b instanceof Duration right) {
            return left.compareTo(right);
        }
        if (a instanceof Boolean left && b instanceof Boolean right) {
            return left.compareTo(right);
        }
        return a instanceof Bytes left && b instanceof Bytes right ? Integer.valueOf(left.compareTo(right)) : null;
    }

    /** Compares strings by code points, which matches UTF-8 byte order. Java's natural order is by UTF-16 units. */
    private static int compare(String a, String b) {
        int length = Math.min(a.length(), b.length());
        for (int i = 0; i < length; i++) {
            char left = a.charAt(i);
            char right = b.charAt(i);
            if (left != right) {
                boolean surrogates = Character.isSurrogate(left) != Character.isSurrogate(right);
                return surrogates ? Character.isSurrogate(left) ? 1 : -1 : Character.compare(left, right);
            }
        }
        return Integer.compare(a.length(), b.length());
    }
}
