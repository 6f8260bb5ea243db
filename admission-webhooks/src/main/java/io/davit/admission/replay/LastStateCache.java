package io.davit.admission.replay;

import io.davit.model.json.Json;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A bounded cache of each object's last state, which evicts the least recently written. */
final class LastStateCache {

    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private final LinkedHashMap<String, byte[]> states = new LinkedHashMap<>();
    private long totalBytes;

    @Nullable
    ObjectNode get(String key) {
        byte[] state = states.get(key);
        return state == null ? null : Json.parseObject(state);
    }

    void put(String key, ObjectNode object) {
        remove(key);
        byte[] state = Json.bytes(object);
        states.put(key, state);
        totalBytes += state.length;
        while (totalBytes > MAX_BYTES) {
            totalBytes -= states.pollFirstEntry().getValue().length;
        }
    }

    void remove(String key) {
        byte[] state = states.remove(key);
        totalBytes -= state == null ? 0 : state.length;
    }
}
