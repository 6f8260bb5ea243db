package io.davit.apiserver.transform;

import io.davit.model.json.Json;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.StoredJson;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * An object in its served version and in the version that Table cells are read from: the storage version for built-in
 * kinds, and the served version for custom resources.
 */
public record ObjectVersions(ObjectNode served, ObjectNode stored) {

    /** @param json the object in the served version */
    public static ObjectVersions of(ServedVersion served, CachedObject object, byte[] json) {
        ObjectNode shown = Json.parseObject(json);
        boolean asStored = served.definition().custom() || served.showsAsStored(object);
        return new ObjectVersions(shown, asStored ? shown : object.tree());
    }

    /**
     * Creates an instance for a compact JSON response with only cells and metadata. The metadata is copied as raw text,
     * and the managed fields, which no built-in column uses, are not parsed.
     */
    public static ObjectVersions ofMetadata(ServedVersion served, CachedObject object, byte[] json) {
        if (!served.showsAsStored(object)) {
            return of(served, object, json);
        }
        ObjectNode shown = Json.object()
                .putRawValue("metadata", new RawValue(new String(StoredJson.metadata(json), StandardCharsets.UTF_8)));
        return new ObjectVersions(
                shown, Json.parseObject(served.definition().custom() ? json : StoredJson.withEmptyManagedFields(json)));
    }
}
