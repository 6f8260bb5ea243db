package io.davit.admission.replay;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.davit.model.json.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A bounded cache of each object's last state, which evicts the least recently used. */
final class LastStateCache {

    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** Guava's cache, because Caffeine's eviction would let two replays of one log differ. */
    private final Cache<String, byte[]> states = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MAX_BYTES)
            .weigher((String key, byte[] state) -> state.length)
            .build();

    @Nullable
    ObjectNode get(String key) {
        byte[] state = states.getIfPresent(key);
        return state == null ? null : Json.parseObject(state);
    }

    void put(String key, ObjectNode object) {
        states.put(key, Json.bytes(object));
    }

    void remove(String key) {
        states.invalidate(key);
    }
}
