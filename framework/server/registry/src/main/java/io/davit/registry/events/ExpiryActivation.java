package io.davit.registry.events;

import io.davit.model.json.Json;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import java.time.Instant;
import tools.jackson.databind.node.ObjectNode;

/**
 * The time at which Event expiry was first enabled for a store.
 *
 * @param revision the last revision that was written before then
 */
record ExpiryActivation(Instant time, long revision) {

    private static final String STORAGE_KEY = "/registry/davit/events-expire";

    /** Reads the record from the store, creating it if it is missing. */
    static ExpiryActivation loadOrCreate(Store store, Instant now) {
        if (store.get(STORAGE_KEY).isEmpty()) {
            store.compareAndSet(STORAGE_KEY, 0, Json.bytes(Json.object().put("since", now.toString())));
        }
        Entry entry = store.get(STORAGE_KEY).orElseThrow();
        ObjectNode since = Json.parseObject(entry.value());
        return new ExpiryActivation(Instant.parse(since.path("since").asString()), entry.createRevision());
    }
}
