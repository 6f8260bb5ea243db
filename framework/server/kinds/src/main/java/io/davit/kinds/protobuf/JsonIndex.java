package io.davit.kinds.protobuf;

import io.davit.model.json.Json;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.databind.JsonNode;

/**
 * An index of the values in a JSON document, so that they can be copied without building a tree. The JSON must be
 * valid, which holds for everything that this server writes.
 *
 * <p>Values are numbered in document order, starting with {@link #ROOT_INDEX}. An object member counts as two values: its
 * name, then its value.
 */
final class JsonIndex {

    static final int ROOT_INDEX = 0;
    static final int ABSENT = -1;

    private static final VarHandle BYTES_AS_LONG_HANDLE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BIT_OF_EACH_BYTE = 0x0101010101010101L;

    /* For each value: its first byte, the byte behind it, and the number of the first value that is not part of it. */
    private int[] startOffsets = new int[128];
    private int[] endOffsets = new int[128];
    private int[] nextSiblings = new int[128];

    /** Whether a string has escapes. */
    private boolean[] hasEscapes = new boolean[128];

    private byte[] json = new byte[0];
    private int valueCount;

    /** A reusable buffer for unescaping strings. */
    private byte[] unescapeBuffer = new byte[0];

    /** Indexes a document, replacing the previous one. */
    void index(byte[] text) {
        json = text;
        valueCount = 0;
        int open = ABSENT; // While a container is open, its entry in nexts holds the enclosing container.
        for (int offset = 0; offset < text.length; ) {
            switch (text[offset]) {
                case '{', '[' -> {
                    int container = beginValue(offset++);
                    nextSiblings[container] = open;
                    open = container;
                }
                case '}', ']' -> {
                    int closed = open;
                    open = nextSiblings[closed];
                    endValue(closed, ++offset);
                }
                case '"' -> offset = scanString(offset);
                case ',', ':', ' ', '\n', '\r', '\t' -> offset++;
                default -> offset = scanLiteral(offset);
            }
        }
    }

    private int scanString(int from) {
        int value = beginValue(from);
        int offset = findQuoteOrEscape(from + 1);
        while (json[offset] != '"') {
            hasEscapes[value] = true;
            offset = findQuoteOrEscape(offset + 2);
        }
        return endValue(value, offset + 1);
    }

    /** Returns the position of the next quote or backslash, comparing eight bytes at a time. */
    private int findQuoteOrEscape(int from) {
        int offset = from;
        for (; offset + Long.BYTES <= json.length; offset += Long.BYTES) {
            long bytes = (long) BYTES_AS_LONG_HANDLE.get(json, offset);
            long found = zeroByteMask(bytes ^ (LOW_BIT_OF_EACH_BYTE * '"'))
                    | zeroByteMask(bytes ^ (LOW_BIT_OF_EACH_BYTE * '\\'));
            if (found != 0) {
                return offset + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (json[offset] != '"' && json[offset] != '\\') {
            offset++;
        }
        return offset;
    }

    /** Returns a mask whose lowest set bit is in the lowest zero byte, or 0 if no byte is zero. */
    private static long zeroByteMask(long bytes) {
        return (bytes - LOW_BIT_OF_EACH_BYTE) & ~bytes & (LOW_BIT_OF_EACH_BYTE << 7);
    }

    private int scanLiteral(int from) {
        int offset = from;
        while (offset < json.length
                && json[offset] > ' '
                && json[offset] != ','
                && json[offset] != '}'
                && json[offset] != ']') {
            offset++;
        }
        return endValue(beginValue(from), Math.max(offset, from + 1));
    }

    private int beginValue(int offset) {
        if (valueCount == startOffsets.length) {
            startOffsets = Arrays.copyOf(startOffsets, 2 * valueCount);
            endOffsets = Arrays.copyOf(endOffsets, 2 * valueCount);
            nextSiblings = Arrays.copyOf(nextSiblings, 2 * valueCount);
            hasEscapes = Arrays.copyOf(hasEscapes, 2 * valueCount);
        }
        startOffsets[valueCount] = offset;
        hasEscapes[valueCount] = false;
        return valueCount++;
    }

    private int endValue(int value, int offset) {
        endOffsets[value] = offset;
        nextSiblings[value] = valueCount;
        return offset;
    }

    boolean isObject(int value) {
        return json[startOffsets[value]] == '{';
    }

    boolean isArray(int value) {
        return json[startOffsets[value]] == '[';
    }

    boolean isString(int value) {
        return json[startOffsets[value]] == '"';
    }

    boolean isTrue(int value) {
        return json[startOffsets[value]] == 't';
    }

    boolean isNull(int value) {
        return json[startOffsets[value]] == 'n';
    }

    /** Returns the value of a member with an ASCII name, or {@link #ABSENT}. */
    int findMember(int object, String name) {
        if (isObject(object)) {
            for (int key = object + 1; key < nextSiblings[object]; key = nextSiblings[key + 1]) {
                if (equalsAscii(key, name)) {
                    return key + 1;
                }
            }
        }
        return ABSENT;
    }

    private boolean equalsAscii(int string, String ascii) {
        int from = startOffsets[string] + 1;
        if (endOffsets[string] - 1 - from != ascii.length()) {
            return false;
        }
        for (int i = 0; i < ascii.length(); i++) {
            if (json[from + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the elements of an array, or the alternating names and values of an object. */
    int[] children(int container) {
        int size = 0;
        for (int child = container + 1; child < nextSiblings[container]; child = nextSiblings[child]) {
            size++;
        }
        int[] children = new int[size];
        for (int i = 0, child = container + 1; i < size; i++, child = nextSiblings[child]) {
            children[i] = child;
        }
        return children;
    }

    /** Returns the content of a string, the literal of a number or boolean, or an empty string for null. */
    String asString(int value) {
        if (hasEscapes[value]) {
            return parse(value).stringValue();
        }
        int quote = isString(value) ? 1 : 0;
        int length = isNull(value) ? 0 : endOffsets[value] - startOffsets[value] - 2 * quote;
        return new String(json, startOffsets[value] + quote, length, StandardCharsets.UTF_8);
    }

    /** Returns the integer value, or 0 if the value is not a number. */
    long asLong(int value) {
        try {
            return Long.parseLong(asString(value));
        } catch (NumberFormatException e) {
            return parse(value).asLong(0);
        }
    }

    double asDouble(int value) {
        return parse(value).asDouble(0);
    }

    /** Writes {@link #asString} in UTF-8. */
    void writeString(int value, WireWriter out) {
        if (!isString(value)) {
            out.writeString(asString(value));
        } else if (!hasEscapes[value]) {
            out.writeRaw(json, startOffsets[value] + 1, endOffsets[value] - 1);
        } else if (!writeUnescaped(value, out)) {
            out.writeString(asString(value));
        }
    }

    /**
     * Writes a string that has only simple escapes, such as line breaks. Returns false without writing if it has a
     * Unicode escape.
     */
    private boolean writeUnescaped(int string, WireWriter out) {
        int from = startOffsets[string] + 1;
        if (unescapeBuffer.length < endOffsets[string] - from) {
            unescapeBuffer = new byte[endOffsets[string] - from];
        }
        int length = 0;
        while (true) {
            int to = findQuoteOrEscape(from);
            System.arraycopy(json, from, unescapeBuffer, length, to - from);
            length += to - from;
            if (json[to] == '"') {
                out.writeRaw(unescapeBuffer, 0, length);
                return true;
            }
            int escapeIndex = "nrtbf\"\\/".indexOf(json[to + 1]);
            if (escapeIndex < 0) {
                return false;
            }
            unescapeBuffer[length++] = (byte) "\n\r\t\b\f\"\\/".charAt(escapeIndex);
            from = to + 2;
        }
    }

    /** Writes a value as raw JSON. */
    void writeJson(int value, WireWriter out) {
        out.writeRaw(json, startOffsets[value], endOffsets[value]);
    }

    private JsonNode parse(int value) {
        return Json.parse(Arrays.copyOfRange(json, startOffsets[value], endOffsets[value]));
    }
}
