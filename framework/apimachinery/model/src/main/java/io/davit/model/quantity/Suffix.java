package io.davit.model.quantity;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The suffix of a quantity: a power of 10 or 2, and its notation. */
record Suffix(Format format, int exponent) {

    private static final Map<String, Integer> DECIMAL_EXPONENTS =
            Map.of("n", -9, "u", -6, "m", -3, "", 0, "k", 3, "M", 6, "G", 9, "T", 12, "P", 15, "E", 18);
    private static final Map<String, Integer> BINARY_EXPONENTS =
            Map.of("Ki", 10, "Mi", 20, "Gi", 30, "Ti", 40, "Pi", 50, "Ei", 60);
    private static final String[] DECIMAL_SUFFIXES = {"n", "u", "m", "", "k", "M", "G", "T", "P", "E"};
    private static final String[] BINARY_SUFFIXES = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};

    /** The greatest exponent that {@link #decimalSuffix} can write. */
    static final int MAX_DECIMAL_EXPONENT = 18;

    /** Parses a suffix; returns null if it is unknown. */
    static @Nullable Suffix parse(String text) {
        Integer decimal = DECIMAL_EXPONENTS.get(text);
        if (decimal != null) {
            return new Suffix(Format.DECIMAL, decimal);
        }
        Integer binary = BINARY_EXPONENTS.get(text);
        if (binary != null) {
            return new Suffix(Format.BINARY, binary);
        }
        if (text.length() > 1 && (text.charAt(0) == 'e' || text.charAt(0) == 'E')) {
            return parseExponent(text.substring(1));
        }
        return null;
    }

    private static @Nullable Suffix parseExponent(String digits) {
        try {
            return new Suffix(Format.EXPONENT, Integer.parseInt(digits));
        } catch (NumberFormatException noExponent) {
            return null;
        }
    }

    static String decimalSuffix(int exponent) {
        return DECIMAL_SUFFIXES[exponent / 3 + 3];
    }

    static String exponentSuffix(int exponent) {
        return exponent == 0 ? "" : "e" + exponent;
    }

    static String binarySuffix(int exponent) {
        return BINARY_SUFFIXES[exponent / 10];
    }
}
