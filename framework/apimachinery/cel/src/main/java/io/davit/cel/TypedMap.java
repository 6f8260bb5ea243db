package io.davit.cel;

import io.davit.cel.value.Equality;
import io.davit.cel.value.Failure;
import io.davit.cel.value.JsonBacked;
import io.davit.cel.value.MapValue;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exposes a JSON object as a CEL map or, if the schema declares its fields, as a CEL object with escaped field names in
 * which nulls count as absent.
 */
final class TypedMap extends MapValue implements JsonBacked {

    private final ObjectNode node;
    private final Type type;

    TypedMap(ObjectNode node, Type type) {
        this.node = node;
        this.type = type;
    }

    @Override
    public ObjectNode node() {
        return node;
    }

    @Override
    public int size() {
        return node.size();
    }

    @Override
    public boolean typed() {
        return type.kind() != Type.Kind.DYN;
    }

    private boolean hasNamedFields() {
        return type.kind() == Type.Kind.OBJECT && !type.members().isEmpty();
    }

    @Override
    public @Nullable Object find(Object key) {
        if (!(key instanceof String name)) {
            return typed() ? Failure.NO_SUCH_OVERLOAD : null;
        }
        if (type.kind() == Type.Kind.DYN) {
            JsonNode value = node().get(name);
            return value == null ? null : JsonValues.plain(value);
        }
        if (!hasNamedFields()) {
            JsonNode value = node().get(name);
            return value == null || type.element() == null ? null : JsonValues.of(value, type.element());
        }
        String unescaped = Escaping.unescape(name);
        JsonNode value = unescaped == null ? null : node().get(unescaped);
        if (unescaped == null || value == null || value.isNull()) {
            return null;
        }
        Type member = type.member(unescaped);
        return member == null ? null : JsonValues.of(value, member);
    }

    @Override
    public Iterable<Object> keys() {
        List<Object> keys = new ArrayList<>(node().size());
        for (String name : node().propertyNames()) {
            if (!hasNamedFields()) {
                keys.add(name);
            } else if (type.member(name) != null) {
                String escaped = Escaping.escape(name);
                keys.add(escaped == null ? name : escaped);
            }
        }
        // Sorted, so that iteration is deterministic.
        keys.sort((a, b) -> ((String) a).compareTo((String) b));
        return keys;
    }

    @Override
    public Object equalTo(MapValue other) {
        if (!typed()) {
            return super.equalTo(other);
        }
        if (size() != other.size()) {
            return false;
        }
        for (Map.Entry<String, JsonNode> entry : node().properties()) {
            String name = entry.getKey();
            if (hasNamedFields() ? type.member(name) == null : type.element() == null) {
                if (!(other instanceof TypedMap map)) {
                    return Failure.NO_SUCH_OVERLOAD;
                }
                JsonNode otherValue = map.node().get(name);
                if (otherValue != null && !Json.same(entry.getValue(), otherValue)) {
                    return false;
                }
                continue;
            }
            Object ownValue = find(name);
            Object otherValue = other.find(name);
            if ((ownValue == null) != (otherValue == null)) {
                return false;
            }
            if (ownValue != null && otherValue != null) {
                Object equal = Equality.equal(ownValue, otherValue);
                if (equal != Boolean.TRUE) {
                    return equal;
                }
            }
        }
        return true;
    }
}
