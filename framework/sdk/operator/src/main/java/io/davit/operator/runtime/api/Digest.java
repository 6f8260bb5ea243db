package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;

/** A 64-bit hash of a JSON value that is independent of field order. Annotations store it, so it must not change. */
public final class Digest {

    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;

    static final long EMPTY_ARRAY = FNV_OFFSET_BASIS + 2;

    private Digest() {}

    public static long compute(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> hashObject(value);
            case ARRAY -> hashArray(value);
            case NUMBER -> hashString(value.decimalValue().stripTrailingZeros().toPlainString(), 3);
            case NULL, MISSING -> 7;
            case BOOLEAN -> hashString(value.asText(), 5);
            default -> hashString(value.asText(), 4);
        };
    }

    private static long hashObject(JsonNode value) {
        long sum = FNV_OFFSET_BASIS;
        for (var field : value.properties()) {
            sum += mix(hashString(field.getKey(), 1) ^ mix(compute(field.getValue())));
        }
        return sum;
    }

    private static long hashArray(JsonNode value) {
        long hash = EMPTY_ARRAY;
        for (JsonNode item : value) {
            hash = append(hash, compute(item));
        }
        return hash;
    }

    /** Returns the digest of an array with one more item. */
    static long append(long array, long item) {
        return mix(array * FNV_PRIME ^ item);
    }

    private static long hashString(String text, int typeTag) {
        long hash = FNV_OFFSET_BASIS + typeTag;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        }
        return mix(hash);
    }

    /** Mixes the bits, so that digests do not cancel out when summed. */
    private static long mix(long hash) {
        long mixed = (hash ^ (hash >>> 32)) * 0xd6e8feb86659fd93L;
        return mixed ^ (mixed >>> 32);
    }
}
