package io.davit.cel.estimate;

/** A size or cost range of unsigned 64-bit integers that saturate at the maximum. */
public record Range(long min, long max) {

    static final long MAX_UNSIGNED = -1L;
    static final Range ZERO = new Range(0, 0);
    static final Range ONE = new Range(1, 1);
    static final Range UNKNOWN = new Range(0, MAX_UNSIGNED);

    private static final double TWO_POW_64 = 0x1p64;

    static Range of(long fixed) {
        return new Range(fixed, fixed);
    }

    Range plus(Range other) {
        return new Range(saturatedAdd(min, other.min), saturatedAdd(max, other.max));
    }

    Range times(Range other) {
        return new Range(saturatedMultiply(min, other.min), saturatedMultiply(max, other.max));
    }

    /** Multiplies the range, rounding up. */
    Range times(double factor) {
        return new Range(scale(min, factor), scale(max, factor));
    }

    Range union(Range other) {
        return new Range(
                Long.compareUnsigned(min, other.min) <= 0 ? min : other.min,
                Long.compareUnsigned(max, other.max) >= 0 ? max : other.max);
    }

    /** Converts to a signed number, saturating at the maximum. */
    static long toSigned(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }

    static double toDouble(long unsigned) {
        return unsigned >= 0 ? (double) unsigned : ((double) (unsigned >>> 1 | unsigned & 1)) * 2;
    }

    static long fromDouble(double value) {
        if (value >= TWO_POW_64) {
            return MAX_UNSIGNED;
        }
        return value < 0x1p63 ? (long) value : (long) (value - 0x1p63) + Long.MIN_VALUE;
    }

    static long saturatedAdd(long a, long b) {
        long sum = a + b;
        return Long.compareUnsigned(sum, a) < 0 ? MAX_UNSIGNED : sum;
    }

    private static long saturatedMultiply(long a, long b) {
        return Math.unsignedMultiplyHigh(a, b) == 0 ? a * b : MAX_UNSIGNED;
    }

    private static long scale(long a, double factor) {
        return fromDouble(Math.ceil(toDouble(a) * factor));
    }
}
