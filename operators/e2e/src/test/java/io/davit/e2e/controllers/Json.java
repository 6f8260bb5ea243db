package io.davit.e2e.controllers;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Kubernetes objects as JSON trees. */
final class Json {

    static final JsonMapper MAPPER = new JsonMapper();

    private Json() {}

    /** Parses formatted JSON in which single quotes stand for double quotes. */
    @SuppressWarnings("AnnotateFormatMethod")
    static ObjectNode parseFormatted(String format, Object... arguments) {
        return (ObjectNode) MAPPER.readTree(format.formatted(arguments).replace('\'', '"'));
    }

    /** The string at a JSON pointer; empty if there is none. */
    static String textAt(JsonNode object, String pointer) {
        return object.at(pointer).asString("");
    }

    static String name(JsonNode object) {
        return textAt(object, "/metadata/name");
    }

    static Kind kind(JsonNode object) {
        return Kind.valueOf(textAt(object, "/kind"));
    }

    static boolean isTerminating(JsonNode object) {
        return object.path("metadata").has("deletionTimestamp");
    }
}
