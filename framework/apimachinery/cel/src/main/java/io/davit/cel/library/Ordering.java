package io.davit.cel.library;

import io.davit.cel.value.Bytes;
import io.davit.cel.value.Numeric;
import java.time.Duration;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/** The order of two values of the same type. */
final class Ordering {

    private Ordering() {}

    /** Negative, 0 or positive; null for values that cannot be compared. */
    static @Nullable Integer of(Object a, Object b) {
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

    /** By code points, which is the order of UTF-8 bytes; Java's own is that of UTF-16. */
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
