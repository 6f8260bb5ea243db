package io.davit.model.error;

import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** Quotes values for API error messages. */
public final class Quoted {

    private Quoted() {}

    /**
     * Quotes a string, escaping all non-printable characters.
     *
     * @see <a href="https://pkg.go.dev/strconv#Quote">The form, which is Go's</a>
     */
    public static String of(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        text.codePoints().forEach(c -> appendEscaped(c, out));
        return out.append('"').toString();
    }

    /** Formats a string with {@link #of}, and any other value with {@link #toHtmlSafeJson}. */
    public static String value(JsonNode value) {
        return value.isString() ? of(value.stringValue()) : toHtmlSafeJson(value);
    }

    /** Returns HTML-escaped JSON. It does not use the mapper, whose package depends on this one. */
    static String toHtmlSafeJson(JsonNode value) {
        return value.toString()
                .replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    private static void appendEscaped(int c, StringBuilder out) {
        switch (c) {
            case 0x07 -> out.append("\\a");
            case '\b' -> out.append("\\b");
            case '\f' -> out.append("\\f");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            case 0x0b -> out.append("\\v");
            case '\\', '"' -> out.append('\\').append((char) c);
            default -> {
                if (isPrinted(c)) {
                    out.appendCodePoint(c);
                } else {
                    String format = c < 0x80 ? "\\x%02x" : c < 0x10000 ? "\\u%04x" : "\\U%08x";
                    out.append(String.format(Locale.ROOT, format, c));
                }
            }
        }
    }

    /**
     * Whether a character is printable: a letter, mark, number, punctuation, symbol or the plain space.
     *
     * @see <a href="https://pkg.go.dev/unicode#IsPrint">The rule, which is Go's</a>
     */
    public static boolean isPrinted(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            case Character.SPACE_SEPARATOR -> character == ' ';
            default -> true;
        };
    }
}
