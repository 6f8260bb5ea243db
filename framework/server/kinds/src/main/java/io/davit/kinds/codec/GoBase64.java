package io.davit.kinds.codec;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Decodes Base64 as Go does: with the standard alphabet and padding, ignoring line breaks and unused bits. */
final class GoBase64 {

    private GoBase64() {}

    /** Returns the canonical encoding, or null if the string is not valid Base64. */
    static @Nullable String canonicalize(String text) {
        String stripped = text.indexOf('\n') < 0 && text.indexOf('\r') < 0
                ? text
                : text.replace("\n", "").replace("\r", "");
        if (stripped.length() % 4 != 0) {
            return null;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(stripped);
            return Base64.getEncoder().encodeToString(bytes);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /**
     * Returns the error for a string that {@link #canonicalize} rejects, with the offset of the first invalid byte or
     * incomplete group.
     */
    static String findDecodingError(String text) {
        int inGroup = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\r') {
                continue;
            }
            boolean digit = c < 128 && (Character.isLetterOrDigit(c) || c == '+' || c == '/');
            boolean padding = c == '=' && inGroup >= 2 && isOnlyPaddingFrom(text, i, 4 - inGroup);
            if (padding) {
                break;
            }
            if (!digit) {
                return illegalByteMessage(i);
            }
            inGroup = (inGroup + 1) % 4;
        }
        return illegalByteMessage(Math.max(0, text.length() - inGroup));
    }

    private static boolean isOnlyPaddingFrom(String text, int from, int count) {
        String rest = text.substring(from).replace("\n", "").replace("\r", "");
        return rest.equals("=".repeat(count));
    }

    private static String illegalByteMessage(int offset) {
        return "illegal base64 data at input byte " + offset;
    }
}
