package io.davit.kinds.codec;

import java.nio.charset.StandardCharsets;

/**
 * Decodes the bytes of a YAML body and rejects characters that YAML forbids. The encoding is UTF-8, or UTF-16 with a
 * byte order mark, as Windows editors and shells write it.
 */
final class YamlCharset {

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private YamlCharset() {}

    /**
     * @throws YamlBody.InvalidYamlException with the message of libyaml's reader
     */
    static String decode(byte[] bytes) throws YamlBody.InvalidYamlException {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        String text = first == 0xFEFF || first == 0xFFFE ? decodeUtf16(bytes, first == 0xFEFF) : decodeUtf8(bytes);
        int start = 0;
        while (start < text.length() && text.charAt(start) == BYTE_ORDER_MARK) {
            start++;
        }
        return text.substring(start);
    }

    private static String decodeUtf16(byte[] bytes, boolean bigEndian) throws YamlBody.InvalidYamlException {
        if (bytes.length % 2 != 0 && !endsInLoneSurrogate(bytes, bigEndian)) {
            throw new YamlBody.InvalidYamlException("yaml: incomplete UTF-16 character");
        }
        StringBuilder text = new StringBuilder(bytes.length / 2);
        for (int offset = 2; offset + 1 < bytes.length; offset += 2) {
            char unit = codeUnit(bytes, offset, bigEndian);
            text.append(unit);
            if (Character.isLowSurrogate(unit)) {
                throw new YamlBody.InvalidYamlException("yaml: unexpected low surrogate area");
            }
            if (Character.isHighSurrogate(unit)) {
                offset += 2;
                if (offset + 1 >= bytes.length) {
                    throw new YamlBody.InvalidYamlException("yaml: incomplete UTF-16 surrogate pair");
                }
                char low = codeUnit(bytes, offset, bigEndian);
                if (!Character.isLowSurrogate(low)) {
                    throw new YamlBody.InvalidYamlException("yaml: expected low surrogate area");
                }
                text.append(low);
            } else {
                requireAllowedCharacter(unit);
            }
        }
        return text.toString();
    }

    private static boolean endsInLoneSurrogate(byte[] bytes, boolean bigEndian) {
        return bytes.length > 4 && Character.isHighSurrogate(codeUnit(bytes, bytes.length - 3, bigEndian));
    }

    private static char codeUnit(byte[] bytes, int offset, boolean bigEndian) {
        int first = bytes[offset] & 0xff;
        int second = bytes[offset + 1] & 0xff;
        return (char) (bigEndian ? first << 8 | second : second << 8 | first);
    }

    private static String decodeUtf8(byte[] bytes) throws YamlBody.InvalidYamlException {
        for (int offset = 0; offset < bytes.length; ) {
            int lead = bytes[offset] & 0xff;
            int width = utf8SequenceLength(lead);
            if (width == 0) {
                throw new YamlBody.InvalidYamlException("yaml: invalid leading UTF-8 octet");
            }
            if (offset + width > bytes.length) {
                throw new YamlBody.InvalidYamlException("yaml: incomplete UTF-8 octet sequence");
            }
            validateCodePoint(decodeCodePoint(bytes, offset, width), width);
            offset += width;
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the length of the UTF-8 sequence with this lead byte, or 0 if the byte is invalid. */
    private static int utf8SequenceLength(int lead) {
        if (lead < 0x80) {
            return 1;
        }
        if ((lead & 0xe0) == 0xc0) {
            return 2;
        }
        if ((lead & 0xf0) == 0xe0) {
            return 3;
        }
        return (lead & 0xf8) == 0xf0 ? 4 : 0;
    }

    private static int decodeCodePoint(byte[] bytes, int offset, int width) throws YamlBody.InvalidYamlException {
        int code = width == 1 ? bytes[offset] : bytes[offset] & (0x7f >> width);
        for (int i = 1; i < width; i++) {
            int next = bytes[offset + i] & 0xff;
            if ((next & 0xc0) != 0x80) {
                throw new YamlBody.InvalidYamlException("yaml: invalid trailing UTF-8 octet");
            }
            code = code << 6 | (next & 0x3f);
        }
        return code;
    }

    private static void validateCodePoint(int code, int width) throws YamlBody.InvalidYamlException {
        int required = code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
        if (width != required) {
            throw new YamlBody.InvalidYamlException("yaml: invalid length of a UTF-8 sequence");
        }
        if ((code >= Character.MIN_SURROGATE && code <= Character.MAX_SURROGATE) || code > Character.MAX_CODE_POINT) {
            throw new YamlBody.InvalidYamlException("yaml: invalid Unicode character");
        }
        requireAllowedCharacter(code);
    }

    private static void requireAllowedCharacter(int code) throws YamlBody.InvalidYamlException {
        if (!isAllowedCharacter(code)) {
            throw new YamlBody.InvalidYamlException("yaml: control characters are not allowed");
        }
    }

    /** @see <a href="https://yaml.org/spec/1.1/#id868524">YAML 1.1, character set</a> */
    private static boolean isAllowedCharacter(int code) {
        if (code < 0x7f) {
            return code >= 0x20 || code == '\t' || code == '\n' || code == '\r';
        }
        return code == 0x85 || (code >= 0xa0 && code <= 0xfffd) || code >= 0x10000;
    }
}
