package io.davit.test.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An object that cannot be deserialized, because a top-level field has the wrong JSON type. The API server would reject it, so it exists only in the
 * responses of the proxy.
 */
final class UnreadableObject {

    private static final String OBJECT_NAME = "unreadable-neighbor";
    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    private final Write template;
    private final boolean appearsInLists;
    private final String uid = UUID.randomUUID().toString();
    private volatile String resourceVersion = "1";
    private volatile @Nullable ObjectNode status;
    private volatile boolean delivered;

    /**
     * @param template its kind and scope; {@link Write#part} is the field to corrupt
     * @param appearsInLists whether lists contain it; otherwise watches report it
     */
    UnreadableObject(Write template, boolean appearsInLists) {
        this.template = template;
        this.appearsInLists = appearsInLists;
    }

    /** Whether a request for a collection of this kind, or for an object in it, concerns the neighbor. */
    boolean matchesRequest(ApiPath path, String kind, String runNamespace) {
        return kind.equals(template.apiVersion() + "/" + template.kind())
                && (path.namespace() == null || path.namespace().equals(runNamespace))
                && (path.name().isEmpty() || path.name().equals(OBJECT_NAME));
    }

    boolean wasDelivered() {
        return delivered;
    }

    /** The response to a list request, with the neighbor if it belongs there. */
    byte[] addToListResponse(byte[] list, String runNamespace) throws IOException {
        JsonNode response = OBJECT_MAPPER.readTree(list);
        if (!appearsInLists || !(response.get("items") instanceof ArrayNode items)) {
            return list;
        }
        resourceVersion = response.path("metadata").path("resourceVersion").asText(resourceVersion);
        items.insert(0, toJson(runNamespace));
        delivered = true;
        return OBJECT_MAPPER.writeValueAsBytes(response);
    }

    /** The first event of a watch; empty if the list had the neighbor. It does not move the position of the watch. */
    byte[] watchEvent(long since, String runNamespace) {
        if (appearsInLists) {
            return new byte[0];
        }
        resourceVersion = Long.toString(Math.max(since, 1));
        delivered = true;
        ObjectNode event = OBJECT_MAPPER.createObjectNode().put("type", "ADDED").set("object", toJson(runNamespace));
        return (event + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The response to any request for the neighbor itself. A written status is kept, or the operator would conclude that the CRD prunes it. */
    byte[] respond(byte[] request, String runNamespace) throws IOException {
        if (OBJECT_MAPPER.readTree(request).get("status") instanceof ObjectNode written) {
            status = written;
        }
        return OBJECT_MAPPER.writeValueAsBytes(toJson(runNamespace));
    }

    private ObjectNode toJson(String runNamespace) {
        ObjectNode object = OBJECT_MAPPER
                .createObjectNode()
                .put("apiVersion", template.apiVersion())
                .put("kind", template.kind());
        ObjectNode metadata = object.putObject("metadata")
                .put("name", OBJECT_NAME)
                .put("uid", uid)
                .put("resourceVersion", resourceVersion)
                .put("generation", 1)
                .put("creationTimestamp", "2020-01-01T00:00:00Z");
        if (template.namespace() != null) {
            metadata.put("namespace", runNamespace);
        }
        if (status != null) {
            object.set("status", status);
        }
        // Fits neither an object, a map, nor a list of objects.
        object.putArray(template.part()).addArray().add("unreadable");
        return object;
    }
}
