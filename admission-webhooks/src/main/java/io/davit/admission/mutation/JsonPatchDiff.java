package io.davit.admission.mutation;

import io.davit.model.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the JSON Patch that transforms one object into another.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6902">RFC 6902</a>
 */
public final class JsonPatchDiff {

    private JsonPatchDiff() {}

    /** Returns the patch operations; empty if the objects are equal. */
    public static ArrayNode between(JsonNode before, JsonNode after) {
        ArrayNode operations = Json.array();
        addDifferences("", before, after, operations);
        return operations;
    }

    private static void addDifferences(String path, JsonNode before, JsonNode after, ArrayNode operations) {
        if (Json.same(before, after)) {
            return;
        }
        if (before.isObject() && after.isObject()) {
            before.propertyNames().stream()
                    .filter(name -> !after.has(name))
                    .forEach(name -> addOperation("remove", childPath(path, name), operations));
            after.forEachEntry((name, value) -> {
                if (before.has(name)) {
                    addDifferences(childPath(path, name), before.get(name), value, operations);
                } else {
                    addOperation("add", childPath(path, name), operations).set("value", value);
                }
            });
        } else if (before.isArray() && after.isArray() && before.size() == after.size()) {
            for (int i = 0; i < before.size(); i++) {
                addDifferences(path + "/" + i, before.get(i), after.get(i), operations);
            }
        } else {
            addOperation("replace", path, operations).set("value", after);
        }
    }

    private static String childPath(String path, String name) {
        return path + "/" + name.replace("~", "~0").replace("/", "~1");
    }

    private static ObjectNode addOperation(String kind, String path, ArrayNode operations) {
        return operations.addObject().put("op", kind).put("path", path);
    }
}
