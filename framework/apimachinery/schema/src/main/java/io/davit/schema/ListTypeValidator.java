package io.davit.schema;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds duplicates in lists of type {@code set} and {@code map}. Each value is reported once, at its second position. 1 and 1.0 are different values.
 */
final class ListTypeValidator {

    private ListTypeValidator() {}

    static void validate(FieldPath path, JsonNode value, @Nullable Schema schema, FieldErrors errors) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode map) {
            for (Map.Entry<String, JsonNode> member : map.properties()) {
                String name = member.getKey();
                Schema property = schema.property(name);
                validate(
                        property == null ? path.key(name) : path.child(name),
                        member.getValue(),
                        property == null ? schema.additionalProperties() : property,
                        errors);
            }
        } else if (value instanceof ArrayNode list) {
            switch (schema.listType()) {
                case SET -> reportDuplicates(path, list, each -> each, errors);
                case MAP -> reportDuplicates(path, list, each -> keyFields(each, schema.listMapKeys()), errors);
                case ATOMIC -> {}
            }
            for (int i = 0; i < list.size(); i++) {
                validate(path.index(i), list.get(i), schema.items(), errors);
            }
        }
    }

    private interface KeyExtractor {
        JsonNode extractKey(JsonNode element);
    }

    private static void reportDuplicates(
            FieldPath path, ArrayNode list, KeyExtractor keyExtractor, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        Set<String> reported = new HashSet<>();
        for (int i = 0; i < list.size(); i++) {
            JsonNode value = keyExtractor.extractKey(list.get(i));
            String key = canonicalKey(value);
            if (!seen.add(key) && reported.add(key)) {
                errors.duplicate(path.index(i), value);
            }
        }
    }

    /** Returns an element's key fields as an object. A non-object element is its own key. */
    private static JsonNode keyFields(JsonNode element, List<String> names) {
        if (!element.isObject()) {
            return element;
        }
        ObjectNode keys = Json.object();
        names.stream().sorted().forEach(name -> {
            JsonNode value = element.get(name);
            if (value != null) {
                keys.set(name, value);
            }
        });
        return keys;
    }

    /**
     * Returns a canonical string for a value, independent of member order. Strings are comparable, so hash sets stay
     * fast even with crafted collisions.
     */
    private static String canonicalKey(JsonNode value) {
        return switch (value) {
            case ObjectNode map -> {
                Map<String, String> members = new TreeMap<>();
                map.forEachEntry((name, member) -> members.put(name, canonicalKey(member)));
                StringBuilder text = new StringBuilder("{");
                members.forEach((name, member) ->
                        text.append(Json.quote(name)).append(':').append(member).append(','));
                yield text.append('}').toString();
            }
            case ArrayNode list -> {
                StringBuilder text = new StringBuilder("[");
                list.forEach(each -> text.append(canonicalKey(each)).append(','));
                yield text.append(']').toString();
            }
            default ->
                value.isIntegralNumber()
                        ? value.numberValue().toString()
                        : (value.isNumber() ? "." : "") + Json.text(value);
        };
    }
}
