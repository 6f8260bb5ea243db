package io.davit.model.quantity;

/**
 * The parts of a quantity string: the sign, the integer and fractional digits, and the suffix.
 *
 * @param integerPart the integer digits without leading zeros, or {@code 0} if there are none
 */
record QuantityParts(boolean negative, String integerPart, String fraction, String suffix) {

    private static final String SUFFIX_LETTERS = "eEinumkKMGTP";

    static QuantityParts split(String text) {
        int end = text.length();
        int at = 0;
        boolean negative = false;
        if (text.charAt(0) == '-' || text.charAt(0) == '+') {
            negative = text.charAt(0) == '-';
            at++;
        }
        while (at < end && text.charAt(at) == '0') {
            at++;
        }
        int integerStart = at;
        at = skipDigits(text, at);
        String before = integerStart == at ? "0" : text.substring(integerStart, at);
        String after = "";
        if (at < end && text.charAt(at) == '.') {
            int fraction = at + 1;
            at = skipDigits(text, fraction);
            after = text.substring(fraction, at);
        }
        int suffix = at;
        while (at < end && SUFFIX_LETTERS.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        if (at < end && (text.charAt(at) == '-' || text.charAt(at) == '+')) {
            at++;
        }
        if (skipDigits(text, at) < end) {
            throw new QuantityFormatException(QuantityFormatException.INVALID_FORMAT);
        }
        return new QuantityParts(negative, before, after, text.substring(suffix));
    }

    private static int skipDigits(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at;
    }
}
