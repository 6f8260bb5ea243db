package io.davit.patch.fields;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One segment of a field path: a field, a list element by key, a set value or a list index. In {@code fieldsV1} they
 * are written as {@code f:name}, {@code k:{"name":"x"}}, {@code v:"x"} and {@code i:0}, and they sort in that order.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/object-meta/">FieldsV1 in
 *     ObjectMeta</a>
 */
public final class PathElement implements Comparable<PathElement> {

    private static final String TYPE_PREFIXES = "fkvi";

    private final String serialized;
    private final @Nullable JsonNode content;

    /** The parsed keys of a list element, cached because they are compared often. */
    private final List<Map.Entry<String, JsonNode>> keys;

    private PathElement(String serialized, @Nullable JsonNode content) {
        this.serialized = serialized;
        this.content = content;
        this.keys = content != null && serialized.charAt(0) == 'k' ? List.copyOf(content.properties()) : List.of();
    }

    public static PathElement field(String name) {
        return new PathElement("f:" + name, null);
    }

    /** Returns the path element for the list element with these key values. */
    public static PathElement key(SortedMap<String, JsonNode> keys) {
        ObjectNode json = Json.object();
        keys.forEach((name, value) -> json.set(name, Values.normalize(value)));
        return new PathElement("k:" + Values.text(json), json);
    }

    public static PathElement value(JsonNode value) {
        JsonNode plain = Values.normalize(value);
        return new PathElement("v:" + Values.text(plain), plain);
    }

    public static PathElement index(int index) {
        return new PathElement("i:" + index, null);
    }

    /**
     * Returns whether the string has an unknown prefix, which a later version may define. Such elements are dropped.
     */
    static boolean hasUnknownPrefix(String text) {
        return text.length() >= 2 && text.charAt(1) == ':' && TYPE_PREFIXES.indexOf(text.charAt(0)) < 0;
    }

    /** Parses an element, or returns null if it is malformed. */
    public static @Nullable PathElement parse(String text) {
        if (text.length() < 2 || text.charAt(1) != ':') {
            return null;
        }
        String rest = text.substring(2);
        try {
            return switch (text.charAt(0)) {
                case 'f' -> field(rest);
                case 'i' -> index(Integer.parseInt(rest));
                case 'v' -> value(Json.parse(rest));
                case 'k' -> parseKey(Json.parse(rest));
                default -> null;
            };
        } catch (ApiException | NumberFormatException e) {
            return null;
        }
    }

    private static @Nullable PathElement parseKey(JsonNode json) {
        if (!json.isObject()) {
            return null;
        }
        SortedMap<String, JsonNode> keys = new TreeMap<>();
        json.properties().forEach(key -> keys.put(key.getKey(), key.getValue()));
        return key(keys);
    }

    /** Returns the form used in {@code fieldsV1}. */
    public String text() {
        return serialized;
    }

    /** Returns the field name, or null if this element is not a field. */
    public @Nullable String fieldName() {
        return serialized.charAt(0) == 'f' ? serialized.substring(2) : null;
    }

    /** Returns the form used in messages: {@code .name}, {@code [name="x"]}, {@code [="x"]} or {@code [0]}. */
    public String readable() {
        return switch (serialized.charAt(0)) {
            case 'f' -> "." + serialized.substring(2);
            case 'v' -> "[=" + Json.text(Objects.requireNonNull(content)) + "]";
            case 'i' -> "[" + serialized.substring(2) + "]";
            default -> {
                StringJoiner keys = new StringJoiner(",", "[", "]");
                Objects.requireNonNull(content)
                        .properties()
                        .forEach(key -> keys.add(key.getKey() + "=" + Json.text(key.getValue())));
                yield keys.toString();
            }
        };
    }

    @Override
    public int compareTo(PathElement other) {
        if (serialized.equals(other.serialized)) {
            return 0;
        }
        char kind = serialized.charAt(0);
        if (kind != other.serialized.charAt(0)) {
            return Integer.compare(TYPE_PREFIXES.indexOf(kind), TYPE_PREFIXES.indexOf(other.serialized.charAt(0)));
        }
        return switch (kind) {
            case 'k' -> compareKeys(keys, other.keys);
            case 'v' -> Values.compare(Objects.requireNonNull(content), Objects.requireNonNull(other.content));
            case 'i' ->
                Integer.compare(
                        Integer.parseInt(serialized.substring(2)), Integer.parseInt(other.serialized.substring(2)));
            default -> serialized.compareTo(other.serialized);
        };
    }

    private static int compareKeys(List<Map.Entry<String, JsonNode>> left, List<Map.Entry<String, JsonNode>> right) {
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            Map.Entry<String, JsonNode> a = left.get(i);
            Map.Entry<String, JsonNode> b = right.get(i);
            int names = a.getKey().compareTo(b.getKey());
            int order = names != 0 ? names : Values.compare(a.getValue(), b.getValue());
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.size(), right.size());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PathElement element && serialized.equals(element.serialized);
    }

    @Override
    public int hashCode() {
        return serialized.hashCode();
    }

    @Override
    public String toString() {
        return serialized;
    }
}
