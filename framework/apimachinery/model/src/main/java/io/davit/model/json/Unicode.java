package io.davit.model.json;

import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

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
    private static final byte[] REPLACEMENT_BYTES = {(byte) 0xEF, (byte) 0xBF, (byte) 0xBD};

    /** The length of an escape: a backslash, {@code u} and four hexadecimal digits. */
    private static final int ESCAPE_LENGTH = 6;

    private static final VarHandle LONG_VIEW_HANDLE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BIT_OF_EACH_BYTE = 0x0101010101010101L;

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

    /**
     * Returns UTF-8 JSON whose strings are valid Unicode, or the same array if they already are. A byte order mark is
     * removed, and UTF-16 with one is decoded. Bytes outside strings are left for the parser to reject.
     */
    public static byte[] json(byte[] json) {
        byte[] utf8 = stripBom(json);
        for (int offset = skipAscii(utf8, 0); offset < utf8.length; ) {
            int width = characterLength(utf8, offset);
            if (width <= 0) {
                return replaceInvalid(utf8);
            }
            offset = skipAscii(utf8, offset + width);
        }
        return utf8;
    }

    /** Skips ASCII up to the next backslash, eight bytes at a time. It may stop early near the end. */
    private static int skipAscii(byte[] json, int from) {
        int offset = from;
        for (; offset + Long.BYTES <= json.length; offset += Long.BYTES) {
            long bytes = (long) LONG_VIEW_HANDLE.get(json, offset);
            // For ASCII, the XOR yields zero only for a backslash, and subtracting one sets the high bit only for zero.
            long found = (bytes | ((bytes ^ (LOW_BIT_OF_EACH_BYTE * '\\')) - LOW_BIT_OF_EACH_BYTE))
                    & (LOW_BIT_OF_EACH_BYTE << 7);
            if (found != 0) {
                return offset + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        return offset;
    }

    private static byte[] stripBom(byte[] json) {
        int first = json.length < 2 ? 0 : (json[0] & 0xff) << 8 | (json[1] & 0xff);
        if (first == 0xFEFF || first == 0xFFFE) {
            return new String(json, StandardCharsets.UTF_16).getBytes(StandardCharsets.UTF_8);
        }
        boolean marked = first == 0xEFBB && json.length > 2 && (json[2] & 0xff) == 0xBF;
        return marked ? Arrays.copyOfRange(json, 3, json.length) : json;
    }

    private static byte[] replaceInvalid(byte[] json) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(json.length + 16);
        boolean inString = false;
        for (int offset = 0; offset < json.length; ) {
            int width = characterLength(json, offset);
            if (width > 0 || !inString) {
                inString ^= json[offset] == '"';
                out.write(json, offset, Math.max(width, 1));
                offset += Math.max(width, 1);
            } else {
                out.writeBytes(REPLACEMENT_BYTES);
                offset += width == 0 ? 1 : -width;
            }
        }
        return out.toByteArray();
    }

    /**
     * Returns the byte length of the possibly escaped character at an offset: 0 for an invalid first byte, negative for
     * an unpaired surrogate.
     */
    private static int characterLength(byte[] json, int offset) {
        int first = json[offset];
        if (first < 0) {
            return utf8SequenceLength(json, offset, first & 0xff);
        }
        if (first != '\\' || offset + 1 >= json.length) {
            return 1;
        }
        int escaped = json[offset + 1] == 'u' ? escapedCodeUnit(json, offset) : -1;
        if (escaped < Character.MIN_SURROGATE || escaped > Character.MAX_SURROGATE) {
            return json[offset + 1] < 0 ? 1 : 2;
        }
        boolean pair = escaped <= Character.MAX_HIGH_SURROGATE
                && isLowSurrogate(escapedCodeUnit(json, offset + ESCAPE_LENGTH));
        return pair ? 2 * ESCAPE_LENGTH : -ESCAPE_LENGTH;
    }

    private static boolean isLowSurrogate(int unit) {
        return unit >= Character.MIN_LOW_SURROGATE && unit <= Character.MAX_LOW_SURROGATE;
    }

    /** Returns the code unit of the Unicode escape at an offset, or -1 if there is none. */
    private static int escapedCodeUnit(byte[] json, int offset) {
        if (offset + ESCAPE_LENGTH > json.length || json[offset] != '\\' || json[offset + 1] != 'u') {
            return -1;
        }
        int unit = 0;
        for (int i = 2; i < ESCAPE_LENGTH; i++) {
            int digit = json[offset + i] < 0 ? -1 : Character.digit(json[offset + i], 16);
            if (digit < 0) {
                return -1;
            }
            unit = unit << 4 | digit;
        }
        return unit;
    }

    /** Returns the length of a multi-byte UTF-8 sequence, or 0 if it is invalid. */
    private static int utf8SequenceLength(byte[] json, int offset, int first) {
        int width = first < 0xC2 ? 0 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : first < 0xF5 ? 4 : 0;
        if (offset + width > json.length) {
            return 0;
        }
        for (int i = 1; i < width; i++) {
            if ((json[offset + i] & 0xC0) != 0x80) {
                return 0;
            }
        }
        int second = width < 3 ? 0 : json[offset + 1] & 0xff;
        return switch (first) {
            case 0xE0 -> second < 0xA0 ? 0 : width;
            case 0xED -> second >= 0xA0 ? 0 : width;
            case 0xF0 -> second < 0x90 ? 0 : width;
            case 0xF4 -> second >= 0x90 ? 0 : width;
            default -> width;
        };
    }
}
