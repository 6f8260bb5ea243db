package io.davit.operator.runtime.repair;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Edits and describes the JSON of a stored result without its class. */
final class ResultFields {

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private ResultFields() {}

    /** Returns the structure, such as <code>{id: ***}</code>, because any value may be a secret. */
    static String withoutValues(String json) {
        return withoutValues(parse(json));
    }

    private static String withoutValues(JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream()
                    .map(field -> field.getKey() + ": " + withoutValues(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return value.isArray()
                ? value.valueStream()
                        .map(ResultFields::withoutValues)
                        .distinct()
                        .collect(Collectors.joining(", ", "[", "]"))
                : "***";
    }

    /**
     * Renames a field, also in each item of a list. Returns nothing if there is no such field.
     *
     * @param newName null to remove it
     */
    static Optional<String> move(String json, List<String> path, @Nullable String newName) {
        JsonNode result = parse(json);
        List<ObjectNode> owners = ownersOf(result, path).toList();
        for (ObjectNode owner : owners) {
            JsonNode value = owner.remove(path.getLast());
            if (newName != null && owner.replace(newName, value) != null) {
                throw new IllegalArgumentException(
                        "there is already a field \"%s\"; forget one of them".formatted(newName));
            }
        }
        return owners.isEmpty() ? Optional.empty() : Optional.of(result.toString());
    }

    private static Stream<ObjectNode> ownersOf(JsonNode value, List<String> path) {
        if (value.isArray()) {
            return value.valueStream().flatMap(item -> ownersOf(item, path));
        }
        if (!(value instanceof ObjectNode object) || !object.has(path.getFirst())) {
            return Stream.empty();
        }
        return path.size() == 1
                ? Stream.of(object)
                : ownersOf(object.path(path.getFirst()), path.subList(1, path.size()));
    }

    private static JsonNode parse(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the stored result is not JSON"); // the cause may quote a secret
        }
    }
}
