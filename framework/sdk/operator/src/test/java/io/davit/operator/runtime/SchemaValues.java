package io.davit.operator.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.curiousoddman.rgxgen.RgxGen;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Generates values from a CRD's schema: at its limits and, now and then, just beyond them. The API server decides which are valid. */
final class SchemaValues {

    private static final JsonNodeFactory NODE_FACTORY = JsonNodeFactory.instance;
    private static final List<String> SAMPLE_STRINGS =
            List.of("a", "", "b c", "ü", "😀", "0", "17", "-3", "007", "3000000000", "true", "null", "1.5d", "P1M");

    private static final String DATE_REGEX = "(1[6-9]|[2-8][0-9])[0-9]{2}-(0[1-9]|1[0-2])-[0-2][1-8]";
    private static final String DATE_TIME_REGEX = DATE_REGEX
            + "[Tt][01][0-9]:[0-5][0-9]:[0-5][0-9]([.,][0-9]{1,12})?([Zz]|[-+][01][0-7]:[03]0|[-+][2-9][0-9]:[0-9]{2})(Tx)?";

    private final Random random;

    SchemaValues(long seed) {
        random = new Random(seed);
    }

    JsonNode generate(JsonNode schema) {
        if (schema.has("enum") && nextLikelyTrue()) {
            return schema.get("enum").get(random.nextInt(schema.get("enum").size()));
        }
        if (schema.has("x-kubernetes-int-or-string")) {
            return random.nextBoolean() ? randomInteger(schema) : randomString(schema);
        }
        if (schema.has("x-kubernetes-embedded-resource")) {
            ObjectNode resource = NODE_FACTORY
                    .objectNode()
                    .put("apiVersion", "v1")
                    .put("kind", pickRandom(List.of("ConfigMap", "Other")));
            resource.putObject("metadata").put("name", "a");
            resource.putObject("data")
                    .set("a", random.nextBoolean() ? NODE_FACTORY.textNode("b") : NODE_FACTORY.objectNode());
            return resource;
        }
        return switch (schema.path("type").asText()) {
            case "object" -> randomObject(schema);
            case "array" -> {
                ArrayNode array = NODE_FACTORY.arrayNode();
                IntStream.rangeClosed(0, random.nextInt(2)).forEach(any -> array.add(generate(schema.path("items"))));
                yield array;
            }
            case "string" -> randomString(schema);
            case "integer" -> randomInteger(schema);
            case "number" -> NODE_FACTORY.numberNode(pickRandom(List.of(0.5, -1.25, 1e10, 3e38, 4e38, -1e300, 7.0)));
            case "boolean" -> NODE_FACTORY.booleanNode(random.nextBoolean());
            default -> randomValue(3);
        };
    }

    private ObjectNode randomObject(JsonNode schema) {
        ObjectNode object = NODE_FACTORY.objectNode();
        JsonNode fields = schema.path("properties");
        // Few of many, so that a value of a large type is still valid now and then.
        fields.properties().forEach(field -> {
            boolean required = schema.path("required")
                    .valueStream()
                    .anyMatch(name -> name.asText().equals(field.getKey()));
            if (required || random.nextInt(Math.max(2, fields.size() / 2)) == 0) {
                object.set(field.getKey(), generate(field.getValue()));
            }
        });
        if (schema.has("additionalProperties")) {
            object.set(pickRandom(SAMPLE_STRINGS), generate(schema.get("additionalProperties")));
        }
        if (schema.has("x-kubernetes-preserve-unknown-fields")) {
            object.set("other", randomValue(2));
        }
        return object;
    }

    private JsonNode randomString(JsonNode schema) {
        if (!nextLikelyTrue()) {
            return NODE_FACTORY.textNode(pickRandom(SAMPLE_STRINGS));
        }
        if (schema.has("pattern")) {
            return randomStringMatching(schema.get("pattern").asText());
        }
        return switch (schema.path("format").asText()) {
            case "date" -> randomStringMatching(DATE_REGEX);
            case "date-time" -> randomStringMatching(DATE_TIME_REGEX);
            case "byte" -> {
                byte[] bytes = new byte[1 + random.nextInt(6)];
                random.nextBytes(bytes);
                yield NODE_FACTORY.textNode(Base64.getEncoder().encodeToString(bytes));
            }
            default -> NODE_FACTORY.textNode(pickRandom(SAMPLE_STRINGS));
        };
    }

    private JsonNode randomStringMatching(String pattern) {
        String text = RgxGen.parse(pattern).generate(random);
        // Half a surrogate pair is not text.
        return NODE_FACTORY.textNode(text.chars().anyMatch(each -> Character.isSurrogate((char) each)) ? "a" : text);
    }

    private JsonNode randomInteger(JsonNode schema) {
        BigInteger edge = switch (random.nextInt(4)) {
            case 0 -> BigInteger.valueOf(schema.path("minimum").asLong(Long.MIN_VALUE));
            case 1 -> BigInteger.valueOf(schema.path("maximum").asLong(Long.MAX_VALUE));
            case 2 -> BigInteger.TWO.pow(pickRandom(List.of(7, 8, 15, 16, 31, 32)));
            default -> BigInteger.TWO;
        };
        return NODE_FACTORY.numberNode(edge.add(BigInteger.valueOf(random.nextInt(3) - 1L)));
    }

    private JsonNode randomValue(int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 7)) {
            case 0 -> NODE_FACTORY.textNode(pickRandom(SAMPLE_STRINGS));
            case 1 -> NODE_FACTORY.numberNode(random.nextLong());
            case 2 -> NODE_FACTORY.numberNode(random.nextDouble());
            case 3 -> NODE_FACTORY.booleanNode(random.nextBoolean());
            case 4 -> NODE_FACTORY.arrayNode().add(randomValue(depth - 1)).addNull();
            case 5 -> NODE_FACTORY.objectNode().set(pickRandom(SAMPLE_STRINGS), randomValue(depth - 1));
            default ->
                NODE_FACTORY
                        .objectNode()
                        .put("apiVersion", "v1")
                        .put("kind", "Pod")
                        .set("spec", randomValue(depth - 1));
        };
    }

    private boolean nextLikelyTrue() {
        return random.nextInt(6) > 0;
    }

    private <T> T pickRandom(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
