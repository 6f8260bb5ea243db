package io.davit.model.configuration;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A typed view of one object in a configuration file. A field of the wrong type is recorded as an error and reads as
 * absent. The error does not quote the value, which may be a secret.
 */
public final class Section {

    private final JsonNode node;
    private final FieldPath path;
    private final FieldErrors errors;
    private final Set<String> knownKeys = new HashSet<>();

    /**
     * @param errors shared by all sections of a file
     */
    public Section(JsonNode node, FieldPath path, FieldErrors errors) {
        this.node = node;
        this.path = path;
        this.errors = errors;
        if (!node.isObject() && !isAbsent(node)) {
            errors.invalid(path, "must be an object, not " + typeOf(node));
        }
    }

    public FieldPath path() {
        return path;
    }

    /** Returns the path of a field. */
    public FieldPath at(String name) {
        return path.child(name);
    }

    public FieldErrors errors() {
        return errors;
    }

    public boolean has(String name) {
        return !isAbsent(readField(name));
    }

    /** Checks the fields {@code apiVersion} and {@code kind}. */
    public void requireKind(String kind, String... versions) {
        requireOneOf("apiVersion", versions);
        requireOneOf("kind", kind);
    }

    private void requireOneOf(String name, String... allowedValues) {
        String word = text(name);
        if (!List.of(allowedValues).contains(word)) {
            errors.notSupported(at(name), word, List.of(allowedValues));
        }
    }

    /** Reads a string; empty if absent. */
    public String text(String name) {
        String text = textOrNull(name);
        return text == null ? "" : text;
    }

    /** Reads a string, which may be empty; null if absent. */
    public @Nullable String textOrNull(String name) {
        JsonNode value = readField(name);
        return isAbsent(value) ? null : readString(value, at(name));
    }

    /** Reads a string that must not be empty. */
    public String requiredText(String name) {
        JsonNode value = readField(name);
        String text = text(name);
        if (text.isEmpty() && (isAbsent(value) || value.isString())) {
            errors.required(at(name), "");
        }
        return text;
    }

    /** Reads a string or a number as a string, for fields such as {@code cpu: 8}; empty if absent. */
    public String textOrNumber(String name) {
        JsonNode value = readField(name);
        return value.isNumber() ? value.asString() : text(name);
    }

    /** Reads a map of strings; empty if absent. */
    public Map<String, String> textsByName(String name) {
        Section all = section(name);
        Map<String, String> texts = new TreeMap<>();
        all.names().forEach(each -> texts.put(each, all.text(each)));
        return texts;
    }

    /** Returns the names of all fields, for an object that is used as a map. */
    public Set<String> names() {
        return new TreeSet<>(node.propertyNames());
    }

    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        JsonNode list = readList(name);
        for (int i = 0; i < list.size(); i++) {
            texts.add(readString(list.path(i), at(name).index(i)));
        }
        return texts;
    }

    /** Reads the value whose {@code toString} equals the field. Records an error and returns null if none does. */
    public <T> @Nullable T requiredChoice(String name, T[] values) {
        String text = requiredText(name);
        return text.isEmpty() ? null : parseEnum(text, at(name), values);
    }

    /** Reads a list of values, each identified by its {@code toString}. */
    public <T> List<T> choices(String name, T[] values) {
        List<String> texts = texts(name);
        List<T> choices = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            T choice = parseEnum(texts.get(i), at(name).index(i), values);
            if (choice != null) {
                choices.add(choice);
            }
        }
        return choices;
    }

    private <T> @Nullable T parseEnum(String text, FieldPath field, T[] values) {
        for (T value : values) {
            if (value.toString().equals(text)) {
                return value;
            }
        }
        errors.notSupported(
                field, text, Arrays.stream(values).map(Object::toString).toList());
        return null;
    }

    /** Reads a boolean; false if absent. */
    public boolean flag(String name) {
        return flag(name, false);
    }

    public boolean flag(String name, boolean defaultValue) {
        JsonNode value = readField(name);
        if (!isAbsent(value) && !value.isBoolean()) {
            errors.invalid(at(name), "must be true or false, not " + typeOf(value));
        }
        return value.isBoolean() ? value.booleanValue() : defaultValue;
    }

    /** Returns an integer field, or the default if it is absent. */
    public long number(String name, long defaultValue) {
        JsonNode value = readField(name);
        if (!isAbsent(value) && !value.isIntegralNumber()) {
            errors.invalid(at(name), "must be an integer, not " + typeOf(value));
        }
        return value.isIntegralNumber() ? value.asLong(defaultValue) : defaultValue;
    }

    /** Reads a nested object; empty if absent. */
    public Section section(String name) {
        return new Section(readField(name), at(name), errors);
    }

    /** Reads a list of objects; empty if absent. */
    public List<Section> sections(String name) {
        List<Section> sections = new ArrayList<>();
        JsonNode list = readList(name);
        for (int i = 0; i < list.size(); i++) {
            sections.add(new Section(list.path(i), at(name).index(i), errors));
        }
        return sections;
    }

    /** Reports every field that was not read as unknown. Call this last. */
    public void end() {
        for (String name : node.propertyNames()) {
            if (!knownKeys.contains(name)) {
                errors.forbidden(
                        at(name), "unknown field; known fields are " + String.join(", ", new TreeSet<>(knownKeys)));
            }
        }
    }

    private String readString(JsonNode value, FieldPath field) {
        if (value.isString()) {
            return value.asString();
        }
        errors.invalid(
                field, "must be a string, not " + typeOf(value) + (value.isValueNode() ? "; put it in quotes" : ""));
        return "";
    }

    private JsonNode readList(String name) {
        JsonNode list = readField(name);
        if (!isAbsent(list) && !list.isArray()) {
            errors.invalid(at(name), "must be a list, not " + typeOf(list));
            return Json.array();
        }
        return list;
    }

    private JsonNode readField(String name) {
        knownKeys.add(name);
        return node.path(name);
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    private static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case ARRAY -> "a list";
            case OBJECT -> "an object";
            case BOOLEAN -> "a boolean";
            case NUMBER -> "a number";
            case STRING -> "a string";
            default -> "null";
        };
    }
}
