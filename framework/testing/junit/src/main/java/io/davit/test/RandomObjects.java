package io.davit.test;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates random values that are valid for a schema.
 *
 * @param generators custom generators by field path, such as {@code spec.schedule}
 */
record RandomObjects(RandomGenerator random, Map<String, Function<RandomGenerator, ?>> generators) {

    private static final JsonNodeFactory NODE_FACTORY = JsonNodeFactory.instance;

    /** Includes whitespace, punctuation and non-ASCII characters that careless code splits on or drops. */
    private static final List<String> SAMPLE_STRINGS =
            List.of("a", "blue", "two words", "x=1", "a/b:c", "4", "true", "Größe", "船", "-", "a,b;c", "  edges  ");

    private static final int MAX_DEPTH = 3;
    private static final int MAX_ITEMS = 3;

    JsonNode randomValue(JSONSchemaProps schema, String path) {
        return randomValue(schema, path, 0);
    }

    private JsonNode randomValue(JSONSchemaProps schema, String path, int depth) {
        Function<RandomGenerator, ?> generator = generators.get(path);
        if (generator != null && "string".equals(schema.getType())) {
            return NODE_FACTORY.textNode(String.valueOf(generator.apply(random)));
        }
        if (schema.getEnum() != null && !schema.getEnum().isEmpty()) {
            return pickRandom(schema.getEnum());
        }
        if (Boolean.TRUE.equals(schema.getXKubernetesIntOrString())) {
            return NODE_FACTORY.textNode(String.valueOf(1 + random.nextInt(9)));
        }
        return switch (Objects.requireNonNullElse(schema.getType(), "")) {
            case "object" -> randomObject(schema, path, depth);
            case "array" -> randomArray(schema, path, depth);
            case "boolean" -> NODE_FACTORY.booleanNode(random.nextBoolean());
            case "integer" -> NODE_FACTORY.numberNode(randomNumber(schema).longValue());
            case "number" -> NODE_FACTORY.numberNode(randomNumber(schema).doubleValue());
            case "string" -> NODE_FACTORY.textNode(randomString(schema, path));
            default -> NODE_FACTORY.objectNode().put("any", random.nextInt());
        };
    }

    private ObjectNode randomObject(JSONSchemaProps schema, String path, int depth) {
        ObjectNode object = NODE_FACTORY.objectNode();
        Optional.ofNullable(schema.getProperties()).orElse(Map.of()).forEach((name, field) -> {
            String at = path.isEmpty() ? name : path + "." + name;
            boolean isNeeded =
                    (schema.getRequired() != null && schema.getRequired().contains(name))
                            || field.getDefault() != null
                            || generators.containsKey(at);
            if (isNeeded || random.nextInt(Math.max(1, depth * depth) + 1) == 0) {
                object.set(name, randomValue(field, at, depth + 1));
            }
        });
        if (schema.getAdditionalProperties() != null
                && schema.getAdditionalProperties().getSchema() != null) {
            for (int i = random.nextInt(MAX_ITEMS); i > 0; i--) {
                object.set(
                        "key-" + i, randomValue(schema.getAdditionalProperties().getSchema(), path + ".*", depth + 1));
            }
        }
        return object;
    }

    /** Returns a copy without some fields, whether or not they are required. */
    ObjectNode randomPart(ObjectNode object) {
        ObjectNode part = object.deepCopy();
        removeRandomFields(part);
        return part;
    }

    private void removeRandomFields(JsonNode value) {
        value.properties().removeIf(field -> random.nextInt(3) == 0);
        value.forEach(this::removeRandomFields);
    }

    private ArrayNode randomArray(JSONSchemaProps schema, String path, int depth) {
        ArrayNode array = NODE_FACTORY.arrayNode();
        long min = Objects.requireNonNullElse(schema.getMinItems(), 0L);
        long max = Math.min(
                Objects.requireNonNullElse(schema.getMaxItems(), Long.MAX_VALUE),
                min + (depth > MAX_DEPTH ? 1 : MAX_ITEMS));
        long size = min + random.nextLong(max - min + 1);
        while (array.size() < size) {
            array.add(randomValue(schema.getItems().getSchema(), path + "[]", depth + 1));
        }
        return array;
    }

    private BigDecimal randomNumber(JSONSchemaProps schema) {
        long min = (long) Math.ceil(Objects.requireNonNullElse(schema.getMinimum(), -1000.0));
        long max = (long) Math.floor(Objects.requireNonNullElse(schema.getMaximum(), Math.max(min, 0) + 1000.0));
        long edge = Boolean.TRUE.equals(schema.getExclusiveMinimum()) ? 1 : 0;
        return BigDecimal.valueOf(random.nextLong(min + edge, Math.max(min + edge, max) + 1));
    }

    private String randomString(JSONSchemaProps schema, String path) {
        if (schema.getPattern() != null && !"duration".equals(schema.getFormat())) {
            return stringMatching(Pattern.compile(schema.getPattern()), path);
        }
        String sample = sampleOfFormat(schema.getFormat());
        if (sample != null) {
            return sample;
        }
        long min = Objects.requireNonNullElse(schema.getMinLength(), 0L);
        long max = Objects.requireNonNullElse(schema.getMaxLength(), Long.MAX_VALUE);
        String text = SAMPLE_STRINGS.get(random.nextInt(SAMPLE_STRINGS.size()));
        while (text.length() < min) {
            text += "x";
        }
        return text.length() > max ? text.substring(0, (int) max) : text;
    }

    private String stringMatching(Pattern pattern, String path) {
        List<String> possible = SAMPLE_STRINGS.stream()
                .filter(text -> pattern.matcher(text).find())
                .toList();
        if (possible.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has a pattern, so provide a generator for it: .with(\"%s\", random -> …)"
                            .formatted(path, path));
        }
        return possible.get(random.nextInt(possible.size()));
    }

    private @Nullable String sampleOfFormat(@Nullable String format) {
        return switch (Objects.requireNonNullElse(format, "")) {
            case "date-time" -> "2026-01-%02dT0%d:00:00Z".formatted(1 + random.nextInt(28), random.nextInt(10));
            case "date" -> "2026-01-%02d".formatted(1 + random.nextInt(28));
            case "duration" -> random.nextInt(1, 60) + "s";
            case "byte" -> "aGVsbG8=";
            default -> null;
        };
    }

    private JsonNode pickRandom(List<JsonNode> values) {
        return values.get(random.nextInt(values.size()));
    }
}
