package io.davit.kinds.openapi;

import io.davit.model.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Deduplicates the parameters of a v2 document. Those that are not specific to a kind are stored in the document's
 * {@code parameters} by name and hash, and operations reference them.
 */
final class SharedParameters {

    private static final String APIMACHINERY_REF_PREFIX = "#/definitions/io.k8s.apimachinery";

    private final Map<String, ObjectNode> parametersByName = new TreeMap<>();

    /** Returns the parameters with the shared ones replaced by references. */
    ArrayNode replaceWithReferences(JsonNode parameters) {
        ArrayNode written = Json.array();
        for (JsonNode parameter : parameters) {
            if (parameter instanceof ObjectNode object && isShared(object)) {
                String name = object.path("name").asString() + "-" + hash(object.toString());
                parametersByName.put(name, object);
                written.addObject().put("$ref", "#/parameters/" + name);
            } else {
                written.add(parameter);
            }
        }
        return written;
    }

    /** Returns all shared parameters by their name in the document. */
    ObjectNode toJson() {
        ObjectNode all = Json.object();
        parametersByName.forEach(all::set);
        return all;
    }

    /**
     * Returns whether a parameter is shared. {@code dryRun} and {@code fieldValidation} stay inline, where older
     * clients look for them.
     */
    private static boolean isShared(ObjectNode parameter) {
        return switch (parameter.path("name").asString()) {
            case "name" -> false;
            case "dryRun", "fieldValidation" -> !parameter.path("in").asString().equals("query");
            case "body" -> parameter.path("schema").path("$ref").asString("").startsWith(APIMACHINERY_REF_PREFIX);
            default -> true;
        };
    }

    /** Returns the 64-bit FNV-1 hash, truncated to six bytes. */
    private static String hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash * 0x100000001b3L) ^ (each & 0xff);
        }
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
        return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(bytes, 6));
    }
}
