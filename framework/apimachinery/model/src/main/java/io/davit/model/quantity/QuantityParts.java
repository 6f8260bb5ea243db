package io.davit.model.quantity;

/**
 * The parts of a quantity string: the sign, the integer and fractional digits, and the suffix.
 *
 * @param integerPart the integer digits without leading zeros, or {@code 0} if there are none
 */
record QuantityParts(boolean negative, String integerPart, String fraction, String suffix) {

    private static final String SUFFIX_LETTERS = "eEinumkKMGTP";

    static QuantityParts parse(String text) {
        int end = text.length();
        int position = 0;
        boolean negative = false;
        if (text.charAt(0) == '-' || text.charAt(0) == '+') {
            negative = text.charAt(0) == '-';
            position++;
        }
        while (position < end && text.charAt(position) == '0') {
            position++;
        }
        int integerStart = position;
        position = skipDigits(text, position);
        String before = integerStart == position ? "0" : text.substring(integerStart, position);
        String after = "";
        if (position < end && text.charAt(position) == '.') {
            int fraction = position + 1;
            position = skipDigits(text, fraction);
            after = text.substring(fraction, position);
        }
        int suffix = position;
        while (position < end && SUFFIX_LETTERS.indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        if (position < end && (text.charAt(position) == '-' || text.charAt(position) == '+')) {
            position++;
        }
        if (skipDigits(text, position) < end) {
            throw new QuantityFormatException(QuantityFormatException.INVALID_FORMAT_MESSAGE);
        }
        return new QuantityParts(negative, before, after, text.substring(suffix));
    }

    private static int skipDigits(String text, int from) {
        int position = from;
        while (position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9') {
            position++;
        }
        return position;
    }
}
