package io.davit.backup.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.davit.backup.content.ObjectJson;

/**
 * Serializes ControllerRevisions as Go does. kube-apiserver stores {@code data} as it was sent and compares it byte by
 * byte, so with different escaping every patch of the object is rejected, and its controller does not recognize the pod
 * template.
 */
final class ControllerRevisions {

    private static final String ESCAPED_CHARACTERS = "<>&\u2028\u2029";

    private ControllerRevisions() {}

    /** Returns the request body for an object of any kind. */
    static ObjectNode withGoJsonEscaping(ObjectNode object) {
        if (!object.path("kind").asText().equals("ControllerRevision")
                || !object.path("apiVersion").asText().startsWith("apps/")
                || !object.has("data")) {
            return object;
        }
        // These characters occur only within strings.
        String data = object.get("data").toString();
        for (char each : ESCAPED_CHARACTERS.toCharArray()) {
            data = data.replace(String.valueOf(each), "\\u%04x".formatted((int) each));
        }
        return ObjectJson.newObject().<ObjectNode>setAll(object).putRawValue("data", new RawValue(data));
    }
}
