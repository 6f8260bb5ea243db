package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.function.UnaryOperator;

/** Edits the strings of a JSON tree. */
public final class JsonStrings {

    private JsonStrings() {}

    /** Replaces each string except the property names. Objects and arrays are changed in place. */
    public static JsonNode replace(JsonNode tree, UnaryOperator<String> replacement) {
        if (tree instanceof ObjectNode object) {
            object.properties().forEach(property -> property.setValue(replace(property.getValue(), replacement)));
        } else if (tree instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, replace(array.get(i), replacement));
            }
        }
        return tree.isTextual() ? TextNode.valueOf(replacement.apply(tree.asText())) : tree;
    }
}
