package io.davit.cel.value;

/** CEL's {@code uint}: an unsigned 64-bit integer. */
public record Unsigned(long bits) implements Comparable<Unsigned> {

    @Override
    public int compareTo(Unsigned other) {
        return Long.compareUnsigned(bits, other.bits);
    }

    /** Returns the nearest double. */
    public double toDouble() {
        return bits >= 0 ? (double) bits : ((double) (bits >>> 1 | bits & 1)) * 2.0;
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(bits);
    }
}
