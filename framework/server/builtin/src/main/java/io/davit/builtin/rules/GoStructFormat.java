package io.davit.builtin.rules;

import io.davit.model.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats values for error messages as kube-apiserver prints its Go structs: every field in declaration order, with a
 * capitalized name, even if it is absent.
 *
 * <p>The struct layouts are in the resource {@code shapes.txt}, which documents its own syntax.
 */
public final class GoStructFormat {

    private static final Map<String, List<GoStructField>> FIELDS_BY_TYPE = loadTypes();

    private static final Set<String> SELECTOR_FIELDS = Set.of("matchLabels", "matchExpressions");

    private GoStructFormat() {}

    /** Formats a value of the type; returns null for an absent value. */
    public static JsonNode format(String type, @Nullable JsonNode value) {
        return value == null || value.isNull() ? NullNode.instance : formatStruct(type, value);
    }

    /** Formats a list of values of the type; returns null for an absent list. */
    public static JsonNode formatAll(String type, @Nullable JsonNode values) {
        return formatList(type, values);
    }

    /** Returns a line-by-line diff of two formatted values; empty if they are equal. */
    public static String diff(String type, @Nullable JsonNode before, @Nullable JsonNode after) {
        JsonNode formattedBefore = format(type, before);
        JsonNode formattedAfter = format(type, after);
        return formattedBefore.equals(formattedAfter)
                ? ""
                : LineDiff.unifiedDiff(toLines(formattedBefore), toLines(formattedAfter));
    }

    private static List<String> toLines(JsonNode formatted) {
        String text = Json.mapper().writer().with(createPrettyPrinter()).writeValueAsString(formatted);
        return List.of(text.split("\n", -1));
    }

    private static DefaultPrettyPrinter createPrettyPrinter() {
        DefaultIndenter indent = new DefaultIndenter(" ", "\n");
        Separators separators = Separators.createDefaultInstance()
                .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                .withObjectEntrySpacing(Separators.Spacing.NONE)
                .withArrayElementSpacing(Separators.Spacing.NONE)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        return new DefaultPrettyPrinter(separators).withObjectIndenter(indent).withArrayIndenter(indent);
    }

    private static ObjectNode formatStruct(String type, JsonNode value) {
        ObjectNode formatted = Json.object();
        for (GoStructField field : requireFields(type)) {
            putField(field, value, formatted);
        }
        return formatted;
    }

    private static void putField(GoStructField field, JsonNode owner, ObjectNode target) {
        if (field.isInlined()) {
            JsonNode value = owner.path(field.jsonName());
            value.properties().forEach(entry -> target.set(entry.getKey(), entry.getValue()));
            return;
        }
        JsonNode value = owner.get(field.jsonName());
        target.set(field.name(), formatValue(field, value == null ? NullNode.instance : value));
    }

    private static JsonNode formatValue(GoStructField field, JsonNode value) {
        return switch (field.kind()) {
            case STRING, NUMBER, BOOLEAN, QUANTITY, MAP -> value.isNull() ? field.zeroValue() : withSortedKeys(value);
            case RAW -> formatSelector(value);
            case LIST -> field.type().isEmpty() ? value : formatList(field.type(), value);
            case POINTER -> format(field.type(), value);
            case STRUCT -> formatStruct(field.type(), value.isNull() ? Json.object() : value);
        };
    }

    /** Formats a label selector in its JSON form, without empty fields. */
    private static JsonNode formatSelector(JsonNode value) {
        if (!(value instanceof ObjectNode object) || !SELECTOR_FIELDS.containsAll(object.propertyNames())) {
            return value;
        }
        ObjectNode formatted = Json.object();
        object.properties().stream()
                .filter(part -> !part.getValue().isEmpty())
                .forEach(part -> formatted.set(part.getKey(), part.getValue()));
        return formatted;
    }

    private static JsonNode formatList(String type, @Nullable JsonNode values) {
        if (values == null || !values.isArray()) {
            return NullNode.instance;
        }
        ArrayNode formatted = Json.array();
        values.forEach(each -> formatted.add(formatStruct(type, each)));
        return formatted;
    }

    /** Sorts a map by key. */
    private static JsonNode withSortedKeys(JsonNode value) {
        if (!value.isObject()) {
            return value;
        }
        Map<String, JsonNode> entries = new TreeMap<>();
        value.properties().forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
        ObjectNode formatted = Json.object();
        entries.forEach(formatted::set);
        return formatted;
    }

    private static List<GoStructField> requireFields(String type) {
        return Objects.requireNonNull(FIELDS_BY_TYPE.get(type), () -> "shapes.txt has no entry for " + type);
    }

    private static Map<String, List<GoStructField>> loadTypes() {
        Map<String, List<GoStructField>> types = new HashMap<>();
        try (InputStream in = Objects.requireNonNull(GoStructFormat.class.getResourceAsStream("shapes.txt"));
                BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            lines.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .forEach(line -> {
                        int colon = line.indexOf(':');
                        types.put(line.substring(0, colon), GoStructField.parseAll(line.substring(colon + 1)));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Collections.unmodifiableMap(types);
    }
}
