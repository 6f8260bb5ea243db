package io.davit.model.text;

import io.davit.model.error.Quoted;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Percent-encoding in the parts of a URL. */
final class UrlEscapes {

    private static final HexFormat HEX_FORMAT = HexFormat.of().withUpperCase();

    /** The parts of a URL, each with the characters that need no escaping in addition to letters and digits. */
    enum Part {
        PATH("-_.~$&+,/:;=@"),
        HOST("-_.~!$&'()*+,;=:[]<>\""),
        ZONE("-_.~!$&'()*+,;=:[]<>\""),
        USER("-_.~$&+,;="),
        QUERY("-_.~"),
        FRAGMENT("-_.~$&+,/:;=?@!()*");

        private final String unreserved;

        Part(String unreserved) {
            this.unreserved = unreserved;
        }

        private boolean shouldEscape(int c) {
            return !isLetterOrDigit(c) && unreserved.indexOf(c) < 0;
        }
    }

    private UrlEscapes() {}

    static boolean isLetterOrDigit(int c) {
        return isLetter(c) || (c >= '0' && c <= '9');
    }

    static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    static String escape(String text, Part part) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            int c = each & 0xff;
            if (part.shouldEscape(c)) {
                escaped.append('%').append(HEX_FORMAT.toHexDigits(each));
            } else {
                escaped.append((char) c);
            }
        }
        return escaped.toString();
    }

    /** Returns whether a path or fragment is already validly escaped. */
    static boolean isEscaped(String text) {
        return text.chars().allMatch(c -> "!$&'()*+,;=:@[]%".indexOf(c) >= 0 || !Part.PATH.shouldEscape(c));
    }

    static String unescape(String text, Part part) throws UnreadableException {
        boolean host = part == Part.HOST || part == Part.ZONE;
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(utf8.length);
        for (int i = 0; i < utf8.length; i++) {
            int c = utf8[i] & 0xff;
            if (c == '%') {
                bytes.write(decodeEscape(utf8, i, part));
                i += 2;
            } else if (host && c < 0x80 && part.shouldEscape(c)) {
                throw new UnreadableException(
                        "invalid character " + Quoted.of(String.valueOf((char) c)) + " in host name");
            } else {
                bytes.write(c == '+' && part == Part.QUERY ? ' ' : c);
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Decodes one escape. In a host, only non-ASCII bytes and the percent sign before a zone may be escaped. */
    private static int decodeEscape(byte[] text, int index, Part part) throws UnreadableException {
        int high = hexDigit(text, index + 1);
        int low = hexDigit(text, index + 2);
        int value = high << 4 | low;
        boolean allowed = high >= 0
                && low >= 0
                && switch (part) {
                    case HOST -> value >= 0x80 || value == '%';
                    case ZONE -> value == '%' || value == ' ' || !Part.HOST.shouldEscape(value);
                    case PATH, USER, QUERY, FRAGMENT -> true;
                };
        if (!allowed) {
            int end = Math.min(index + 3, text.length);
            throw new UnreadableException(
                    "invalid URL escape " + Quoted.of(new String(text, index, end - index, StandardCharsets.UTF_8)));
        }
        return value;
    }

    private static int hexDigit(byte[] text, int index) {
        return index < text.length && text[index] > 0 ? Character.digit(text[index], 16) : -1;
    }
}
