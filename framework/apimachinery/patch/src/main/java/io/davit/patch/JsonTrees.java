package io.davit.patch;

import io.davit.model.json.Json;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Comparable keys, size and depth of JSON trees. */
final class JsonTrees {

    private JsonTrees() {}

    /** Converts a scalar to a map key, which is equal only for scalars of the same type and text. */
    static Object toMapKey(JsonNode node) {
        return node.isNumber() ? node.numberValue().toString() : node;
    }

    /**
     * Returns {@code total} plus the approximate JSON size of a tree. Rejects a total above {@code max} and excessive
     * nesting.
     */
    static int estimateSize(JsonNode node, int total, int max) {
        return estimateSize(node, total, max, 0);
    }

    /** Returns the tree, or rejects it if it exceeds the maximum nesting depth. */
    static ObjectNode checkDepth(ObjectNode tree) {
        estimateSize(tree, 0, Integer.MAX_VALUE, 0);
        return tree;
    }

    private static int estimateSize(JsonNode node, int total, int max, int depth) {
        if (depth > Json.MAX_DEPTH) {
            throw PatchErrors.cannotApplyError();
        }
        long bytes = total;
        switch (node) {
            case ObjectNode object -> {
                bytes += 2;
                for (Map.Entry<String, JsonNode> member : object.properties()) {
                    bytes += member.getKey().length() + 4L;
                    bytes = estimateSize(member.getValue(), checkSize(bytes, max), max, depth + 1);
                }
            }
            case ArrayNode array -> {
                bytes += 2;
                for (JsonNode element : array) {
                    bytes = estimateSize(element, checkSize(bytes + 1, max), max, depth + 1);
                }
            }
            default -> bytes += node.isString() ? node.stringValue().length() + 2L : 5;
        }
        return checkSize(bytes, max);
    }

    private static int checkSize(long bytes, int max) {
        if (bytes > max) {
            throw PatchErrors.cannotApplyError();
        }
        return (int) bytes;
    }
}
