package io.davit.model.json;

import io.davit.model.error.ApiException;
import io.davit.model.internal.JsonSyntax;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A JSON document from a client, with the paths of its duplicate fields.
 *
 * <p>The last duplicate wins. 64-bit integers are exact. Every other number is a double, held in a decimal node that
 * prints as in Kubernetes: {@code 1.0} as 1, {@code 1e20} as 100000000000000000000. At most 100 duplicates are
 * reported, each once.
 *
 * @param root the tree
 * @param duplicates paths such as {@code spec.ports[0].name}, in the order found
 */
public record JsonDocument(JsonNode root, List<String> duplicates) {

    private static final int MAX_DUPLICATES = 100;

    /**
     * Parses a document. Malformed JSON is a bad request with the message of Go's decoder. Invalid UTF-8 becomes the
     * replacement character.
     */
    public static JsonDocument read(byte[] bytes) {
        Set<String> duplicates = new LinkedHashSet<>();
        try (JsonParser parser = Json.mapper().createParser(new String(bytes, StandardCharsets.UTF_8))) {
            if (parser.nextToken() == null) {
                throw ApiException.badRequest(JsonSyntax.UNEXPECTED_END_MESSAGE);
            }
            JsonNode root = readValue(parser, null, duplicates);
            if (parser.nextToken() != null) {
                throw ApiException.badRequest(JsonSyntax.findFirstError(bytes, "more than one JSON value"));
            }
            return new JsonDocument(root, new ArrayList<>(duplicates));
        } catch (JacksonException e) {
            if (e instanceof StreamConstraintsException rejection) {
                throw ApiException.badRequest(Json.constraintViolationMessage(rejection));
            }
            throw ApiException.badRequest(JsonSyntax.findFirstError(bytes, e.getOriginalMessage()));
        }
    }

    private static JsonNode readValue(JsonParser parser, @Nullable PathSegment path, Set<String> duplicates) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser, path, duplicates);
            case START_ARRAY -> readArray(parser, path, duplicates);
            case VALUE_STRING -> StringNode.valueOf(Unicode.text(parser.getString()));
            case VALUE_NUMBER_INT -> readInteger(parser);
            case VALUE_NUMBER_FLOAT -> doubleNode(parser.getDoubleValue());
            case VALUE_TRUE -> BooleanNode.TRUE;
            case VALUE_FALSE -> BooleanNode.FALSE;
            default -> NullNode.getInstance();
        };
    }

    private static ObjectNode readObject(JsonParser parser, @Nullable PathSegment path, Set<String> duplicates) {
        ObjectNode object = Json.object();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = Unicode.text(parser.currentName());
            PathSegment step = new PathSegment(path, name, -1);
            parser.nextToken();
            if (object.has(name) && duplicates.size() < MAX_DUPLICATES) {
                duplicates.add(step.toString());
            }
            object.set(name, readValue(parser, step, duplicates));
        }
        return object;
    }

    private static ArrayNode readArray(JsonParser parser, @Nullable PathSegment path, Set<String> duplicates) {
        ArrayNode array = Json.array();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(readValue(parser, new PathSegment(path, "", array.size()), duplicates));
        }
        return array;
    }

    private static JsonNode readInteger(JsonParser parser) {
        return switch (parser.getNumberType()) {
            case INT -> JsonNodeFactory.instance.numberNode(parser.getIntValue());
            case LONG -> JsonNodeFactory.instance.numberNode(parser.getLongValue());
            default -> doubleNode(parser.getBigIntegerValue().doubleValue());
        };
    }

    private static JsonNode doubleNode(double value) {
        if (!Double.isFinite(value)) {
            throw ApiException.badRequest("a number is too big for a double");
        }
        return GoNumberNodeFactory.toNumberNode(value);
    }

    /** The parser's position, which is formatted as a path only for a duplicate. */
    private record PathSegment(@Nullable PathSegment parent, String name, int index) {

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder();
            appendTo(text);
            return text.toString();
        }

        private void appendTo(StringBuilder text) {
            if (parent != null) {
                parent.appendTo(text);
            }
            if (index >= 0) {
                text.append('[').append(index).append(']');
            } else {
                text.append(text.isEmpty() ? "" : ".").append(name);
            }
        }
    }
}
