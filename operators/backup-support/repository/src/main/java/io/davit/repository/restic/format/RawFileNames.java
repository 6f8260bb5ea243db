package io.davit.repository.restic.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;

/** File names as strings with one character for each byte, because they need not be valid UTF-8. */
final class RawFileNames {

    private static final String ESCAPE_LETTERS = "abfnrtv\\\"";
    private static final String ESCAPED_CHARACTERS = "\007\b\f\n\r\t\013\\\"";

    private RawFileNames() {}

    static String encodeUtf8(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    static String decodeUtf8(String raw) {
        return new String(raw.getBytes(ISO_8859_1), UTF_8);
    }

    /** Reverses Go's {@code strconv.Quote}, with which restic stores names. */
    static String unquote(String quoted) {
        String in = encodeUtf8(quoted);
        StringBuilder raw = new StringBuilder();
        for (int at = 0; at < in.length(); ) {
            char next = in.charAt(at++);
            if (next != '\\') {
                raw.append(next);
                continue;
            }
            char kind = in.charAt(at++);
            int digits = switch (kind) {
                case 'x' -> 2;
                case 'u' -> 4;
                case 'U' -> 8;
                default -> 0;
            };
            int code = digits == 0
                    ? ESCAPED_CHARACTERS.charAt(ESCAPE_LETTERS.indexOf(kind))
                    : HexFormat.fromHexDigits(in, at, at + digits);
            raw.append(digits > 2 ? encodeUtf8(Character.toString(code)) : Character.toString(code));
            at += digits;
        }
        return raw.toString();
    }
}
