package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares a resource with the result of its round trip through another version. */
final class RoundTripLosses {
    /** Beyond this number of values, a lost object or list is kept in one piece, which takes less space. */
    private static final int MAX_SEPARATE_VALUES = 200;

    private final List<PreservedValue> losses = new ArrayList<>();
    private final List<JsonNode> path = new ArrayList<>();

    private RoundTripLosses() {}

    static List<PreservedValue> find(ObjectNode original, ObjectNode roundTripped, FieldType type) {
        RoundTripLosses comparison = new RoundTripLosses();
        comparison.compare(JsonTrees.content(original), JsonTrees.content(roundTripped), type, 0);
        return comparison.losses;
    }

    private void compare(JsonNode original, JsonNode result, @Nullable FieldType type, int lostParents) {
        if (JsonTrees.same(original, result)) {
            return;
        }
        int start = losses.size();
        boolean lost = result.isMissingNode();
        int lostForChildren = lost ? lostParents + 1 : 0;
        if (original.isObject() && (lost || result.isObject())) {
            for (String name : JsonTrees.fieldNames(original, result)) {
                descend(TextNode.valueOf(name), original.path(name), result.path(name), type, lostForChildren);
            }
        } else if (original.isArray() && (lost || haveCorrespondingElements(original, result))) {
            ListIndex index = new ListIndex(lost ? original : result, type);
            for (int i = 0; (!lost || index.isKeyed()) && i < original.size(); i++) {
                descend(index.selectorOf(i), original.get(i), result.path(i), type, lostForChildren);
            }
        }
        List<PreservedValue> parts = losses.subList(start, losses.size());
        if (parts.isEmpty() || (lost && parts.size() > MAX_SEPARATE_VALUES)) {
            parts.clear();
            losses.add(new PreservedValue(List.copyOf(path), original, result, lostParents));
        }
    }

    private static boolean haveCorrespondingElements(JsonNode original, JsonNode result) {
        return result.isArray()
                && original.size() == result.size()
                && original.valueStream()
                        .allMatch(
                                element -> element.isObject() || element.path(0).isContainerNode());
    }

    private void descend(
            JsonNode step, JsonNode original, JsonNode result, @Nullable FieldType parent, int lostParents) {
        path.add(step);
        compare(original, result, parent == null ? null : parent.child(step.asText()), lostParents);
        path.removeLast();
    }
}
