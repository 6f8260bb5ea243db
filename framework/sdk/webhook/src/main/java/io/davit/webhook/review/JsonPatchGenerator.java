package io.davit.webhook.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes a JSON patch for an object whose class may model only some of its fields. Only the changes made through the
 * class are patched; other fields are preserved.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6902">RFC 6902</a>
 */
final class JsonPatchGenerator {

    private final ArrayNode operations = JsonNodeFactory.instance.arrayNode();

    private JsonPatchGenerator() {}

    /**
     * @param object the object in the request
     * @param before the object as deserialized by its class
     * @param after the mutated object
     * @return the patch operations, which are empty if nothing changed
     */
    static ArrayNode compute(JsonNode object, JsonNode before, JsonNode after) {
        JsonPatchGenerator patch = new JsonPatchGenerator();
        patch.diff("", object, before, after);
        return patch.operations;
    }

    private void diff(String path, JsonNode object, @Nullable JsonNode before, JsonNode after) {
        if (after.equals(before)) {
            return;
        }
        if (object instanceof ObjectNode fields
                && before instanceof ObjectNode old
                && after instanceof ObjectNode now) {
            diffFields(path, fields, old, now);
        } else if (object.isArray()
                && before != null
                && before.isArray()
                && after.isArray()
                && object.size() == before.size()) {
            diffElements(path, object, before, after);
        } else {
            addOperation("replace", path, after);
        }
    }

    private void diffFields(String path, ObjectNode object, ObjectNode before, ObjectNode after) {
        Set<String> names = new TreeSet<>();
        before.fieldNames().forEachRemaining(names::add);
        after.fieldNames().forEachRemaining(names::add);
        for (String name : names) {
            String field = path + "/" + name.replace("~", "~0").replace("/", "~1");
            JsonNode existing = object.get(name);
            JsonNode desired = after.get(name);
            if (desired == null) {
                if (existing != null) {
                    addOperation("remove", field, null);
                }
            } else if (existing == null) {
                if (!desired.equals(before.get(name))) {
                    addOperation("add", field, desired);
                }
            } else {
                diff(field, existing, before.get(name), desired);
            }
        }
    }

    /** Looks for added and removed elements between the common prefix and the common suffix. */
    private void diffElements(String path, JsonNode object, JsonNode before, JsonNode after) {
        int shorter = Math.min(before.size(), after.size());
        int first = 0;
        while (first < shorter && isSameElement(before.get(first), after.get(first))) {
            first++;
        }
        int last = 0;
        while (last < shorter - first
                && isSameElement(before.get(before.size() - 1 - last), after.get(after.size() - 1 - last))) {
            last++;
        }
        int moved = after.size() - before.size();
        int changed = shorter - last;
        for (int i = 0; i < before.size(); i++) {
            if (i < changed || i >= before.size() - last) {
                diff(path + "/" + i, object.get(i), before.get(i), after.get(i < changed ? i : i + moved));
            }
        }
        for (int i = before.size() - last - 1; i >= changed; i--) {
            addOperation("remove", path + "/" + i, null);
        }
        for (int i = changed; i < after.size() - last; i++) {
            addOperation("add", path + "/" + i, after.get(i));
        }
    }

    /** Most Kubernetes lists contain objects that are identified by name. */
    private static boolean isSameElement(JsonNode before, JsonNode after) {
        return before.equals(after)
                || before.hasNonNull("name") && before.get("name").equals(after.get("name"));
    }

    private void addOperation(String operation, String path, @Nullable JsonNode value) {
        ObjectNode added = operations.addObject().put("op", operation).put("path", path);
        if (value != null) {
            added.set("value", value);
        }
    }
}
