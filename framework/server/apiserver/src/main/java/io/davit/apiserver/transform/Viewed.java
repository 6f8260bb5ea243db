package io.davit.apiserver.transform;

import io.davit.model.json.Json;
import io.davit.registry.cache.CachedObject;
import io.davit.registry.cache.StoredJson;
import io.davit.registry.resource.ServedVersion;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * An object in the version it is served in, and in the one that cells are read from: the stored one, but for custom resources the
 * served one.
 */
public record Viewed(ObjectNode served, ObjectNode stored) {

    /** @param json the object in the served version */
    public static Viewed of(ServedVersion served, CachedObject object, byte[] json) {
        ObjectNode shown = Json.parseObject(json);
        boolean asStored = served.definition().custom() || served.showsAsStored(object);
        return new Viewed(shown, asStored ? shown : object.tree());
    }

    /**
     * The same for an answer in compact JSON that shows only cells and metadata. The metadata are then copied as text, and their managed fields, which no
     * built-in kind has a column for, are not parsed.
     */
    public static Viewed ofMetadata(ServedVersion served, CachedObject object, byte[] json) {
        if (!served.showsAsStored(object)) {
            return of(served, object, json);
        }
        ObjectNode shown = Json.object()
                .putRawValue("metadata", new RawValue(new String(StoredJson.metadata(json), StandardCharsets.UTF_8)));
        return new Viewed(
                shown, Json.parseObject(served.definition().custom() ? json : StoredJson.withEmptyManagedFields(json)));
    }
}
