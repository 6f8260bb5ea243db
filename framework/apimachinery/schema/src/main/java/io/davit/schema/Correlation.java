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
    private @Nullable OldElements elements;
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
        JsonNode now = map.get(name);
        JsonNode then = before.get(name);
        Schema property = schema.property(name);
        Schema childSchema = property == null ? schema.additionalProperties() : property;
        return now == null || then == null || childSchema == null
                ? null
                : children.computeIfAbsent(name, any -> new Correlation(now, then, childSchema));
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
        JsonNode then = elements().like(list.get(index));
        return then == null
                ? null
                : children.computeIfAbsent(index, any -> new Correlation(list.get(index), then, items));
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
            return list.size() == before.size() && sameElements(list, before);
        }
        if (value instanceof ObjectNode map && oldValue instanceof ObjectNode before) {
            return map.size() == before.size() && sameMembers(map);
        }
        return Json.same(value, oldValue);
    }

    private boolean sameElements(ArrayNode list, ArrayNode before) {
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

    private boolean sameMembers(ObjectNode map) {
        for (String name : map.propertyNames()) {
            Correlation member = key(name);
            if (member == null || !member.isUnchanged()) {
                return false;
            }
        }
        return true;
    }

    private OldElements elements() {
        OldElements cached = elements;
        if (cached == null) {
            cached = OldElements.of(oldValue, schema);
            elements = cached;
        }
        return cached;
    }
}
