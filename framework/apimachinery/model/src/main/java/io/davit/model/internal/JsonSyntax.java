package io.davit.model.internal;

import java.util.BitSet;

/**
 * Describes JSON syntax errors with the messages of Go's {@code encoding/json}, such as {@code invalid character '}'
 * looking for beginning of object key string}.
 *
 * <p>It scans the input once, and keeps only a stack of bits.
 */
public final class JsonSyntax {

    public static final String UNEXPECTED_END_MESSAGE = "unexpected end of JSON input";

    private static final int MAX_DEPTH = 10_000;

    private final byte[] input;
    private int position;

    private JsonSyntax(byte[] input) {
        this.input = input;
    }

    /** Returns the first syntax error in {@code input}, or {@code fallback} if there is none. */
    public static String findFirstError(byte[] input, String fallback) {
        try {
            new JsonSyntax(input).scanDocument();
            return fallback;
        } catch (SyntaxError found) {
            return found.description;
        }
    }

    private void scanDocument() throws SyntaxError {
        BitSet inObject = new BitSet();
        int depth = 0;
        boolean needsValue = true;
        while (true) {
            skipSpace();
            if (needsValue) {
                int c = next();
                if (c == '{' || c == '[') {
                    if (depth == MAX_DEPTH) {
                        throw new SyntaxError("exceeded max depth");
                    }
                    inObject.set(depth++, c == '{');
                    skipSpace();
                    if (peek() == (c == '{' ? '}' : ']')) {
                        position++;
                        depth--;
                        needsValue = false;
                    } else if (c == '{') {
                        scanKey();
                    }
                } else {
                    scanScalar(c);
                    needsValue = false;
                }
            } else if (depth == 0) {
                if (position < input.length) {
                    throw invalidCharacterError(next(), "after top-level value");
                }
                return;
            } else {
                boolean object = inObject.get(depth - 1);
                int c = next();
                if (c == ',') {
                    skipSpace();
                    if (object) {
                        scanKey();
                    }
                    needsValue = true;
                } else if (c == (object ? '}' : ']')) {
                    depth--;
                } else {
                    throw invalidCharacterError(c, object ? "after object key:value pair" : "after array element");
                }
            }
        }
    }

    private void scanKey() throws SyntaxError {
        int c = next();
        if (c != '"') {
            throw invalidCharacterError(c, "looking for beginning of object key string");
        }
        scanString();
        skipSpace();
        c = next();
        if (c != ':') {
            throw invalidCharacterError(c, "after object key");
        }
    }

    private void scanScalar(int c) throws SyntaxError {
        switch (c) {
            case '"' -> scanString();
            case 't' -> scanLiteral("true");
            case 'f' -> scanLiteral("false");
            case 'n' -> scanLiteral("null");
            case '-' -> {
                int digit = nextOrSpaceAtEnd();
                if (!isDigit(digit)) {
                    throw invalidCharacterError(digit, "in numeric literal");
                }
                scanNumber(digit);
            }
            default -> {
                if (!isDigit(c)) {
                    throw invalidCharacterError(c, "looking for beginning of value");
                }
                scanNumber(c);
            }
        }
    }

    private void scanString() throws SyntaxError {
        while (true) {
            int c = next();
            if (c == '"') {
                return;
            }
            if (c < 0x20) {
                throw invalidCharacterError(c, "in string literal");
            }
            if (c == '\\') {
                scanEscape();
            }
        }
    }

    private void scanEscape() throws SyntaxError {
        int c = nextOrSpaceAtEnd();
        if (c == 'u') {
            for (int i = 0; i < 4; i++) {
                int hex = nextOrSpaceAtEnd();
                if (Character.digit(hex, 16) < 0) {
                    throw invalidCharacterError(hex, "in \\u hexadecimal character escape");
                }
            }
        } else if ("\"\\/bfnrt".indexOf(c) < 0) {
            throw invalidCharacterError(c, "in string escape code");
        }
    }

    private void scanLiteral(String word) throws SyntaxError {
        for (int i = 1; i < word.length(); i++) {
            int c = nextOrSpaceAtEnd();
            if (c != word.charAt(i)) {
                throw invalidCharacterError(c, "in literal " + word + " (expecting '" + word.charAt(i) + "')");
            }
        }
    }

    private void scanNumber(int first) throws SyntaxError {
        if (first != '0') {
            scanDigits();
        }
        if (peek() == '.') {
            position++;
            int c = nextOrSpaceAtEnd();
            if (!isDigit(c)) {
                throw invalidCharacterError(c, "after decimal point in numeric literal");
            }
            scanDigits();
        }
        if (peek() == 'e' || peek() == 'E') {
            position++;
            if (peek() == '+' || peek() == '-') {
                position++;
            }
            int c = nextOrSpaceAtEnd();
            if (!isDigit(c)) {
                throw invalidCharacterError(c, "in exponent of numeric literal");
            }
            scanDigits();
        }
    }

    private void scanDigits() {
        while (isDigit(peek())) {
            position++;
        }
    }

    private void skipSpace() {
        while (position < input.length && " \t\r\n".indexOf(input[position]) >= 0) {
            position++;
        }
    }

    private int next() throws SyntaxError {
        if (position == input.length) {
            throw new SyntaxError(UNEXPECTED_END_MESSAGE);
        }
        return input[position++] & 0xff;
    }

    /** Inside a number, word or escape, Go treats the end of the text as a space, and reports that. */
    private int nextOrSpaceAtEnd() {
        return position == input.length ? ' ' : input[position++] & 0xff;
    }

    private int peek() {
        return position < input.length ? input[position] & 0xff : -1;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static SyntaxError invalidCharacterError(int c, String location) {
        return new SyntaxError("invalid character " + quote(c) + " " + location);
    }

    /** Quotes one byte as Go quotes a rune. */
    private static String quote(int c) {
        return switch (c) {
            case '\'' -> "'\\''";
            case '\\' -> "'\\\\'";
            case '\n' -> "'\\n'";
            case '\r' -> "'\\r'";
            case '\t' -> "'\\t'";
            case 0x07 -> "'\\a'";
            case '\b' -> "'\\b'";
            case '\f' -> "'\\f'";
            case 0x0b -> "'\\v'";
            default ->
                c < 0x20 || c == 0x7f
                        ? "'\\x%02x'".formatted(c)
                        : c >= 0x80 && c <= 0xa0 || c == 0xad ? "'\\u%04x'".formatted(c) : "'" + (char) c + "'";
        };
    }

    private static final class SyntaxError extends Exception {

        private static final long serialVersionUID = 1L;

        private final String description;

        SyntaxError(String description) {
            super(description, null, false, false);
            this.description = description;
        }
    }
}
