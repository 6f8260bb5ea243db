package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;

/** A 64-bit hash of a JSON value that is independent of field order. */
public final class Digest {

    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;

    private Digest() {}

    public static long of(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> object(value);
            case ARRAY -> array(value);
            case NUMBER -> text(value.decimalValue().stripTrailingZeros().toPlainString(), 3);
            case NULL, MISSING -> 7;
            case BOOLEAN -> text(value.asText(), 5);
            default -> text(value.asText(), 4);
        };
    }

    private static long object(JsonNode value) {
        long sum = FNV_OFFSET_BASIS;
        for (var field : value.properties()) {
            sum += spread(text(field.getKey(), 1) ^ spread(of(field.getValue())));
        }
        return sum;
    }

    private static long array(JsonNode value) {
        long hash = FNV_OFFSET_BASIS + 2;
        for (JsonNode item : value) {
            hash = spread(hash * FNV_PRIME ^ of(item));
        }
        return hash;
    }

    private static long text(String text, int kind) {
        long hash = FNV_OFFSET_BASIS + kind;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        }
        return spread(hash);
    }

    /** Mixes the bits, so that digests do not cancel out when summed. */
    private static long spread(long hash) {
        long mixed = (hash ^ (hash >>> 32)) * 0xd6e8feb86659fd93L;
        return mixed ^ (mixed >>> 32);
    }
}
