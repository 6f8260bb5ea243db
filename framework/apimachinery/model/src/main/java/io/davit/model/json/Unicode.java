package io.davit.model.json;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Replaces invalid Unicode in client input with U+FFFD, as Kubernetes does.
 *
 * <p>Clients that truncate a string within an emoji send an unpaired surrogate, and others send bytes in another
 * encoding.
 *
 * @see <a href="https://pkg.go.dev/encoding/json#Unmarshal">What Go does with invalid UTF-8 and surrogate pairs</a>
 */
public final class Unicode {

    private static final char REPLACEMENT_CHAR = '\uFFFD';

    /** Matches an escaped backslash, an escaped surrogate pair or, as the group, an unpaired surrogate's escape. */
    private static final Pattern ESCAPE_PATTERN = Pattern.compile(
            "\\\\(?:\\\\|u(?i:d[89ab]\\p{XDigit}{2})\\\\u(?i:d[c-f]\\p{XDigit}{2})|(u(?i:d[89a-f]\\p{XDigit}{2})))");

    private Unicode() {}

    /** Replaces each unpaired surrogate with U+FFFD. */
    public static String text(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isHighSurrogate(c) && i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1))) {
                i++;
            } else if (Character.isSurrogate(c)) {
                int[] points = text.codePoints()
                        .map(point -> Character.getType(point) == Character.SURROGATE ? REPLACEMENT_CHAR : point)
                        .toArray();
                return new String(points, 0, points.length);
            }
        }
        return text;
    }

    /** Returns UTF-8 JSON whose strings are valid Unicode. */
    public static byte[] json(byte[] json) {
        String text = new String(json, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT_CHAR) < 0 && !text.contains("\\ud") && !text.contains("\\uD")) {
            return json;
        }
        return ESCAPE_PATTERN
                .matcher(text)
                .replaceAll(escape -> escape.group(1) == null ? "$0" : String.valueOf(REPLACEMENT_CHAR))
                .getBytes(StandardCharsets.UTF_8);
    }
}
