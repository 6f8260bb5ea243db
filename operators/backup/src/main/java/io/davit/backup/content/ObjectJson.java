package io.davit.backup.content;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.locations.BackupException;
import java.io.IOException;
import java.util.List;

/** Reads and writes objects as JSON losslessly: numbers keep their full precision. */
public final class ObjectJson {

    private static final ObjectMapper MAPPER = JsonMapper.builder(new JsonFactory())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /** The metadata fields that the API server populates. */
    public static final List<String> SERVER_METADATA_FIELDS = List.of(
            "creationTimestamp",
            "deletionGracePeriodSeconds",
            "deletionTimestamp",
            "generation",
            "managedFields",
            "resourceVersion",
            "selfLink",
            "uid");

    private ObjectJson() {}

    /** Returns a copy without server-populated metadata, suitable for a create request. */
    public static ObjectNode withoutServerMetadata(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        if (copy.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(SERVER_METADATA_FIELDS);
        }
        return copy;
    }

    /** Returns an empty object. */
    public static ObjectNode newObject() {
        return MAPPER.createObjectNode();
    }

    /**
     * @throws BackupException if the input is not a JSON object
     */
    public static ObjectNode read(String name, byte[] json) {
        try {
            JsonNode read = MAPPER.readTree(json);
            if (read instanceof ObjectNode object) {
                return object;
            }
        } catch (IOException e) {
            throw new BackupException("Unreadable", name + " is not valid JSON: " + e.getMessage(), e);
        }
        throw new BackupException("Unreadable", name + " is not a JSON object");
    }

    /** Parses the output of {@link #write}. */
    public static JsonNode parseNode(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    public static byte[] write(JsonNode json) {
        try {
            return MAPPER.writeValueAsBytes(json);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
