package io.davit.kinds.table;

/** Unquotes a Go string literal, which in JSONPath may also use single quotes. */
final class GoStringLiteral {

    private static final String ESCAPE_LETTERS = "abfnrtv";
    private static final String CONTROL_CHARACTERS = "\u0007\b\f\n\r\t\u000b";

    private final String text;
    private final char quote;
    private int position;

    private GoStringLiteral(String text, char quote) {
        this.text = text;
        this.quote = quote;
    }

    /**
     * @param text the characters between the quotes
     */
    static String unquote(String text, char quote) throws JsonPathException {
        return text.indexOf('\\') < 0 ? text : new GoStringLiteral(text, quote).unescape();
    }

    private String unescape() throws JsonPathException {
        StringBuilder out = new StringBuilder();
        while (position < text.length()) {
            char c = text.charAt(position++);
            if (c == '\\') {
                out.appendCodePoint(readEscape());
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    private int readEscape() throws JsonPathException {
        char c = position < text.length() ? text.charAt(position++) : 0;
        if (ESCAPE_LETTERS.indexOf(c) >= 0) {
            return CONTROL_CHARACTERS.charAt(ESCAPE_LETTERS.indexOf(c));
        }
        if (c == '\\' || c == quote) {
            return c;
        }
        return switch (c) {
            case 'x' -> readDigits(2, 16, 0xff);
            case 'u' -> readDigits(4, 16, Character.MAX_CODE_POINT);
            case 'U' -> readDigits(8, 16, Character.MAX_CODE_POINT);
            case '0', '1', '2', '3', '4', '5', '6', '7' -> {
                position--;
                yield readDigits(3, 8, 0xff);
            }
            default -> throw new JsonPathException("invalid syntax");
        };
    }

    private int readDigits(int count, int radix, int max) throws JsonPathException {
        long value = 0;
        for (int i = 0; i < count; i++) {
            int digit = position < text.length() ? Character.digit(text.charAt(position++), radix) : -1;
            if (digit < 0) {
                throw new JsonPathException("invalid syntax");
            }
            value = value * radix + digit;
        }
        if (value > max || value >= Character.MIN_SURROGATE && value <= Character.MAX_SURROGATE) {
            throw new JsonPathException("invalid syntax");
        }
        return (int) value;
    }
}
