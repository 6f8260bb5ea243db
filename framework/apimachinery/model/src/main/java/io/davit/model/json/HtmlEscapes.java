package io.davit.model.json;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Escapes {@code <}, {@code >}, {@code &} and line separators like Go's JSON encoder. Some clients compare embedded JSON byte by byte, such as the
 * data of ControllerRevisions.
 *
 * @see <a href="https://pkg.go.dev/encoding/json#HTMLEscape">The escapes</a>
 */
final class HtmlEscapes {

    private static final byte[] LESS_THAN_ESCAPE = unicodeEscape("003c");
    private static final byte[] GREATER_THAN_ESCAPE = unicodeEscape("003e");
    private static final byte[] AMPERSAND_ESCAPE = unicodeEscape("0026");
    private static final byte[] LINE_SEPARATOR_ESCAPE = unicodeEscape("2028");
    private static final byte[] PARAGRAPH_SEPARATOR_ESCAPE = unicodeEscape("2029");

    private HtmlEscapes() {}

    /** Escapes UTF-8 JSON. Returns the same array if nothing needs escaping. */
    static byte[] escapeJson(byte[] json) {
        for (int i = 0; i < json.length; i++) {
            if (isHtmlSpecialChar(json[i]) || isUnicodeSeparatorAt(json, i)) {
                return escapeFromOffset(json, i);
            }
        }
        return json;
    }

    private static byte[] escapeFromOffset(byte[] json, int first) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(json.length + 64);
        out.write(json, 0, first);
        for (int i = first; i < json.length; i++) {
            if (isUnicodeSeparatorAt(json, i)) {
                out.writeBytes(json[i + 2] == (byte) 0xA8 ? LINE_SEPARATOR_ESCAPE : PARAGRAPH_SEPARATOR_ESCAPE);
                i += 2;
            } else {
                switch (json[i]) {
                    case '<' -> out.writeBytes(LESS_THAN_ESCAPE);
                    case '>' -> out.writeBytes(GREATER_THAN_ESCAPE);
                    case '&' -> out.writeBytes(AMPERSAND_ESCAPE);
                    default -> out.write(json[i]);
                }
            }
        }
        return out.toByteArray();
    }

    private static byte[] unicodeEscape(String digits) {
        return ("\\u" + digits).getBytes(StandardCharsets.US_ASCII);
    }

    private static boolean isHtmlSpecialChar(byte b) {
        return b == '<' || b == '>' || b == '&';
    }

    /** Returns whether a line or paragraph separator, U+2028 or U+2029, starts at this offset. */
    private static boolean isUnicodeSeparatorAt(byte[] json, int offset) {
        return json[offset] == (byte) 0xE2
                && offset + 2 < json.length
                && json[offset + 1] == (byte) 0x80
                && (json[offset + 2] == (byte) 0xA8 || json[offset + 2] == (byte) 0xA9);
    }
}
