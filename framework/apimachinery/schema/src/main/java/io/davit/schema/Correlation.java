package io.davit.schema;

import io.davit.model.json.Json;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pairs each value of an updated object with its old value: members by name, elements of map lists by their keys. Elements of other lists and fields
 * without a schema have no old value. Not thread-safe.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting">Validation ratcheting</a>
 */
public final class Correlation {

    private final JsonNode value;
    private final JsonNode oldValue;
    private final Schema schema;
    private final Map<Object, Correlation> children = new HashMap<>();
    private @Nullable OldElements oldElements;
    private @Nullable Boolean unchanged;

    private Correlation(JsonNode value, JsonNode oldValue, Schema schema) {
        this.value = value;
        this.oldValue = oldValue;
        this.schema = schema;
    }

    public static Correlation of(JsonNode value, JsonNode old, Schema schema) {
        return new Correlation(value, old, schema);
    }

    /** Returns the correlation for a declared field that both objects have; otherwise null. */
    public @Nullable Correlation key(String name) {
        if (!(value instanceof ObjectNode map) || !(oldValue instanceof ObjectNode before)) {
            return null;
        }
        JsonNode newChild = map.get(name);
        JsonNode oldChild = before.get(name);
        Schema property = schema.property(name);
        Schema childSchema = property == null ? schema.additionalProperties() : property;
        return newChild == null || oldChild == null || childSchema == null
                ? null
                : children.computeIfAbsent(name, any -> new Correlation(newChild, oldChild, childSchema));
    }

    /** Returns the correlation for a map list element whose keys exist in the old list; otherwise null. */
    public @Nullable Correlation index(int index) {
        Schema items = schema.items();
        if (items == null
                || !(value instanceof ArrayNode list)
                || !(oldValue instanceof ArrayNode)
                || index >= list.size()) {
            return null;
        }
        JsonNode oldChild = oldElements().like(list.get(index));
        return oldChild == null
                ? null
                : children.computeIfAbsent(index, any -> new Correlation(list.get(index), oldChild, items));
    }

    /**
     * Returns whether the value equals the old one. Map lists may differ in order, other lists are compared as a whole,
     * and an uncorrelated value counts as changed.
     */
    public boolean isUnchanged() {
        Boolean cached = unchanged;
        if (cached == null) {
            cached = computeUnchanged();
            unchanged = cached;
        }
        return cached;
    }

    private boolean computeUnchanged() {
        if (value instanceof ArrayNode list && oldValue instanceof ArrayNode before) {
            return list.size() == before.size() && areElementsUnchanged(list, before);
        }
        if (value instanceof ObjectNode map && oldValue instanceof ObjectNode before) {
            return map.size() == before.size() && areFieldsUnchanged(map);
        }
        return Json.same(value, oldValue);
    }

    private boolean areElementsUnchanged(ArrayNode list, ArrayNode before) {
        if (schema.items() == null
                || schema.listType() != ListType.MAP
                || schema.listMapKeys().isEmpty()) {
            return Json.same(list, before);
        }
        for (int i = 0; i < list.size(); i++) {
            Correlation element = index(i);
            if (element == null || !element.isUnchanged()) {
                return false;
            }
        }
        return true;
    }

    private boolean areFieldsUnchanged(ObjectNode map) {
        for (String name : map.propertyNames()) {
            Correlation member = key(name);
            if (member == null || !member.isUnchanged()) {
                return false;
            }
        }
        return true;
    }

    private OldElements oldElements() {
        OldElements cached = oldElements;
        if (cached == null) {
            cached = OldElements.of(oldValue, schema);
            oldElements = cached;
        }
        return cached;
    }
}
