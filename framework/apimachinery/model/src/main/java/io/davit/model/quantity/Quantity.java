package io.davit.model.quantity;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An immutable resource quantity: a decimal number and its notation.
 *
 * <p>Quantities are equal if their amounts are, and {@link #toString} returns the API's serialization. Parsing rounds
 * up to nano units and caps binary amounts at 2<sup>63</sup>-1.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/">Quantity</a>
 */
public final class Quantity implements Comparable<Quantity> {

    /*
     * The text. Small numbers whose scale is a multiple of 3 and whose digits don't end in 000 are taken for canonical without
     * a closer look, which is why +5 and 0010 stay as they are. Everything else is written anew: without a fraction, with the
     * greatest suffix that loses nothing.
     */

    public static final Quantity ZERO = new Quantity(BigDecimal.ZERO, Format.DECIMAL, "0");

    private static final int NANO_SCALE = 9;
    private static final int MAX_DIGITS = 18;
    private static final int MAX_SCALE = 100_000;
    private static final int MAX_TEXT_LENGTH = 10_000;
    private static final BigDecimal MAX_BINARY_AMOUNT = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final BigDecimal KIBI = BigDecimal.valueOf(1024);
    private static final BigInteger KIBI_INTEGER = BigInteger.valueOf(1024);

    private final BigDecimal amount;
    private final Format format;

    /** Whether the digits fit in 64 bits as written. Larger amounts and fractions of binary units are rounded differently. */
    private final boolean fitsInt64;

    private @Nullable String cachedString;

    private Quantity(BigDecimal amount, Format format, boolean fitsInt64, @Nullable String cachedString) {
        this.amount = amount;
        this.format = format;
        this.fitsInt64 = fitsInt64;
        this.cachedString = cachedString;
    }

    private Quantity(BigDecimal amount, Format format, @Nullable String cachedString) {
        this(amount, format, fitsInLong(amount), cachedString);
    }

    private static boolean fitsInLong(BigDecimal amount) {
        return amount.unscaledValue().bitLength() < Long.SIZE;
    }

    /**
     * Parses a quantity, ignoring surrounding whitespace.
     *
     * @throws QuantityFormatException if the string is not a quantity
     */
    public static Quantity parse(String text) {
        String trimmed = text.strip();
        if (trimmed.isEmpty()) {
            throw new QuantityFormatException(QuantityFormatException.INVALID_FORMAT_MESSAGE);
        }
        if (trimmed.equals("0")) {
            return ZERO;
        }
        if (trimmed.length() > MAX_TEXT_LENGTH) {
            throw new QuantityFormatException(QuantityFormatException.INVALID_NUMBER_MESSAGE);
        }
        QuantityParts parts = QuantityParts.parse(trimmed);
        Suffix suffix = Suffix.parse(parts.suffix());
        if (suffix == null) {
            throw new QuantityFormatException(QuantityFormatException.INVALID_SUFFIX_MESSAGE);
        }
        return looksCanonical(parts, suffix) ? fromParts(parts, suffix, trimmed) : fromParts(parts, suffix, null);
    }

    public static Quantity of(long amount) {
        return new Quantity(BigDecimal.valueOf(amount), Format.DECIMAL, null);
    }

    /** Creates a quantity in binary notation, such as {@code 200Mi}. */
    public static Quantity ofBytes(long bytes) {
        return new Quantity(BigDecimal.valueOf(bytes), Format.BINARY, null);
    }

    private static Quantity fromParts(QuantityParts parts, Suffix suffix, @Nullable String text) {
        if (Math.abs((long) suffix.exponent()) > MAX_SCALE) {
            throw new QuantityFormatException(QuantityFormatException.INVALID_NUMBER_MESSAGE);
        }
        BigDecimal number = new BigDecimal(
                new BigInteger(parts.integerPart() + parts.fraction()),
                parts.fraction().length());
        BigDecimal size = suffix.format() == Format.BINARY
                ? number.multiply(new BigDecimal(BigInteger.TWO.pow(suffix.exponent())))
                : number.scaleByPowerOfTen(suffix.exponent());
        Format format = suffix.format();
        boolean small = hasInt64Precision(parts, suffix) && fitsInLong(size) && size.scale() <= NANO_SCALE;
        if (size.scale() > NANO_SCALE) {
            size = size.setScale(NANO_SCALE, RoundingMode.UP);
        }
        if (format == Format.BINARY && size.compareTo(MAX_BINARY_AMOUNT) > 0) {
            size = MAX_BINARY_AMOUNT;
        }
        if (format == Format.BINARY && size.signum() > 0 && size.compareTo(BigDecimal.ONE) < 0) {
            format = Format.DECIMAL;
        }
        return new Quantity(parts.negative() ? size.negate() : size, format, small, text);
    }

    private static boolean hasInt64Precision(QuantityParts parts, Suffix suffix) {
        return suffix.format() == Format.BINARY
                ? parts.fraction().isEmpty() && binaryPrecision(parts, suffix) >= 0
                : parts.integerPart().length() + parts.fraction().length() <= MAX_DIGITS;
    }

    private static int binaryPrecision(QuantityParts parts, Suffix suffix) {
        return 14 - parts.integerPart().length() - (int) (suffix.exponent() * 0.3f);
    }

    private static boolean looksCanonical(QuantityParts parts, Suffix suffix) {
        String digits = parts.integerPart() + parts.fraction();
        if (suffix.format() == Format.BINARY) {
            return hasInt64Precision(parts, suffix) && (Long.parseLong(digits) & 7) != 0;
        }
        int scale = suffix.exponent() - parts.fraction().length();
        return digits.length() <= MAX_DIGITS
                && scale >= -NANO_SCALE
                && scale % 3 == 0
                && !digits.endsWith("000")
                && digits.charAt(0) != '0';
    }

    /** Returns the exact value. */
    public BigDecimal amount() {
        return amount;
    }

    /** Returns -1, 0 or 1. */
    public int signum() {
        return amount.signum();
    }

    public boolean isZero() {
        return amount.signum() == 0;
    }

    /** Returns whether the value is an integer. */
    public boolean isWhole() {
        return amount.signum() == 0 || amount.stripTrailingZeros().scale() <= 0;
    }

    /**
     * Returns the value if it was written as an integer, like Go's {@code AsInt64}: {@code 2} and {@code 4Ki}, but not
     * {@code 1.0}, {@code 1000m} or anything that overflows 64 bits.
     */
    public OptionalLong wholeNumber() {
        if (!fitsInt64 || amount.scale() > 0) {
            return OptionalLong.empty();
        }
        BigDecimal integral = amount.signum() == 0 ? BigDecimal.ZERO : amount.setScale(0);
        return fitsInLong(integral) ? OptionalLong.of(integral.longValueExact()) : OptionalLong.empty();
    }

    /** Returns the value rounded away from zero, and clamped to the range of a long. */
    public long value() {
        return clampToLong(amount);
    }

    /** Returns the value in milli-units, rounded up and clamped to the range of a long. */
    public long milliValue() {
        return clampToLong(amount.scaleByPowerOfTen(3));
    }

    /** Returns the sum in this quantity's notation, or in the other's if this one is zero. */
    public Quantity plus(Quantity other) {
        Format retained = isZero() ? other.format : format;
        if (!fitsInt64 || !other.fitsInt64) {
            return new Quantity(amount.add(other.amount), retained, false, null);
        }
        if (other.isZero() || isZero()) {
            return new Quantity(other.isZero() ? amount : other.amount, retained, true, null);
        }
        int scale = Math.max(amount.scale(), other.amount.scale());
        BigDecimal sum = amount.add(other.amount);
        boolean fit = fitsInLong(amount.setScale(scale)) && fitsInLong(other.amount.setScale(scale)) && fitsInLong(sum);
        return new Quantity(sum, retained, fit, null);
    }

    public Quantity minus(Quantity other) {
        return plus(other.negate());
    }

    public Quantity times(long factor) {
        return new Quantity(amount.multiply(BigDecimal.valueOf(factor)), format, null);
    }

    public Quantity negate() {
        return new Quantity(amount.negate(), format, fitsInt64, null);
    }

    public Quantity max(Quantity other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** Rounds up to milli-units, the precision of resource lists. */
    public Quantity roundedUpToMilli() {
        return amount.scale() <= 3 ? this : new Quantity(amount.setScale(3, RoundingMode.UP), format, null);
    }

    @Override
    public int compareTo(Quantity other) {
        return amount.compareTo(other.amount);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Quantity quantity && amount.compareTo(quantity.amount) == 0;
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(amount.stripTrailingZeros());
    }

    /** Returns the canonical form, or the original string if {@link #parse} considered it canonical. */
    @Override
    public String toString() {
        String cached = cachedString;
        if (cached == null) {
            cached = toCanonicalString();
            cachedString = cached;
        }
        return cached;
    }

    private String toCanonicalString() {
        if (isZero()) {
            return "0";
        }
        boolean binary = format == Format.BINARY && amount.abs().compareTo(KIBI) >= 0 && isWhole();
        return binary ? formatBinary(amount.toBigIntegerExact()) : formatDecimal();
    }

    private String formatDecimal() {
        BigDecimal stripped = amount.stripTrailingZeros();
        BigInteger digits = stripped.unscaledValue();
        int exponent = -stripped.scale();
        int max = format == Format.EXPONENT ? Integer.MAX_VALUE : Suffix.MAX_DECIMAL_EXPONENT;
        while (exponent % 3 != 0 || exponent > max) {
            digits = digits.multiply(BigInteger.TEN);
            exponent--;
        }
        return digits + (format == Format.EXPONENT ? Suffix.exponentSuffix(exponent) : Suffix.decimalSuffix(exponent));
    }

    private static String formatBinary(BigInteger integral) {
        BigInteger digits = integral;
        int exponent = 0;
        while (exponent < 60 && digits.mod(KIBI_INTEGER).signum() == 0) {
            digits = digits.shiftRight(10);
            exponent += 10;
        }
        return digits + Suffix.binarySuffix(exponent);
    }

    private static long clampToLong(BigDecimal number) {
        BigInteger integral = number.setScale(0, RoundingMode.UP).toBigInteger();
        if (integral.bitLength() < Long.SIZE) {
            return integral.longValue();
        }
        return integral.signum() > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
    }
}
