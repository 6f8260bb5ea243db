package io.davit.builtin.rules;

import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.quantity.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A field of an object: its value, which may be absent, and its path. Null counts as absent, and the children of an
 * absent field are absent.
 */
public final class Field {

    /** An entry of a map. */
    public record Entry(String key, Field value) {}

    private final JsonNode value;
    private final FieldPath path;

    private Field(@Nullable JsonNode value, FieldPath path) {
        this.value = value == null || value.isNull() ? MissingNode.getInstance() : value;
        this.path = path;
    }

    /** Returns the root of an object. */
    public static Field of(JsonNode object) {
        return new Field(object, FieldPath.root());
    }

    public static Field of(@Nullable JsonNode value, FieldPath path) {
        return new Field(value, path);
    }

    public Field get(String name) {
        return new Field(value.get(name), path.child(name));
    }

    public Field get(String name, String... more) {
        Field at = get(name);
        for (String next : more) {
            at = at.get(next);
        }
        return at;
    }

    /** Returns the value of a map key, with the path {@code map[key]}. */
    public Field getMapValue(String key) {
        return new Field(value.get(key), path.key(key));
    }

    /** Returns the same value with another path. */
    public Field withPath(FieldPath other) {
        return new Field(value, other);
    }

    public FieldPath path() {
        return path;
    }

    /** Returns the value, or a missing node if it is absent. */
    public JsonNode value() {
        return value;
    }

    /** Returns whether the field has a value, even an empty one. */
    public boolean isPresent() {
        return !value.isMissingNode();
    }

    public boolean isAbsent() {
        return value.isMissingNode();
    }

    /** Returns whether the field has Go's zero value: absent, 0, or an empty string, list or map. */
    public boolean isZeroValue() {
        return value.isMissingNode()
                || (value.isString() && value.stringValue().isEmpty())
                || (value.isContainer() && value.isEmpty())
                || (value.isNumber() && value.doubleValue() == 0)
                || (value.isBoolean() && !value.booleanValue());
    }

    /** Returns the string value; empty if absent. */
    public String text() {
        return value.isString() ? value.stringValue() : value.isValueNode() ? value.asString("") : "";
    }

    public boolean textEquals(String expected) {
        return value.isString() && value.stringValue().equals(expected);
    }

    /** Returns the integer value; 0 if absent. */
    public long longValue() {
        return value.isNumber() ? value.longValue() : 0;
    }

    public boolean isTrue() {
        return value.isBoolean() && value.booleanValue();
    }

    public int size() {
        return value.isContainer() ? value.size() : 0;
    }

    /** Returns the elements of a list. */
    public List<Field> items() {
        List<Field> all = new ArrayList<>(size());
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                all.add(new Field(value.get(i), path.index(i)));
            }
        }
        return all;
    }

    /** Returns the elements of a list of strings. */
    public List<String> strings() {
        return items().stream().map(Field::text).toList();
    }

    /** Returns the entries of a map, sorted by key, each with the path {@code map[key]}. */
    public List<Entry> entries() {
        TreeMap<String, Field> sorted = new TreeMap<>();
        value.properties().forEach(e -> sorted.put(e.getKey(), new Field(e.getValue(), path.key(e.getKey()))));
        return sorted.entrySet().stream()
                .map(e -> new Entry(e.getKey(), e.getValue()))
                .toList();
    }

    /** Returns the value as a quantity; zero if absent. */
    public Quantity quantity() {
        return isAbsent() ? Quantity.ZERO : Quantity.parse(text());
    }

    /**
     * Returns whether both values are semantically equal: numbers are compared by value, and an empty list equals an
     * absent one.
     */
    public boolean semanticallyEquals(Field other) {
        return SemanticEquality.equal(value, other.value);
    }

    /** Returns the value as an object, or null if it is not one. */
    public @Nullable ObjectNode objectOrNull() {
        return value instanceof ObjectNode object ? object : null;
    }

    /**
     * Returns the value for error messages, or null if it is absent. Empty lists and maps inside an object are omitted.
     */
    public @Nullable Object valueForError() {
        if (isAbsent()) {
            return null;
        }
        return value.isObject() && value.valueStream().anyMatch(JsonNode::isContainer)
                ? withoutEmptyContainers(value)
                : value;
    }

    private static JsonNode withoutEmptyContainers(JsonNode value) {
        ObjectNode full = Json.object();
        value.properties().forEach(member -> {
            JsonNode inner = member.getValue();
            if (!inner.isContainer() || !inner.isEmpty()) {
                full.set(member.getKey(), inner.isObject() ? withoutEmptyContainers(inner) : inner);
            }
        });
        return full;
    }

    @Override
    public String toString() {
        return path + ": " + (isAbsent() ? "absent" : Json.text(value));
    }
}
