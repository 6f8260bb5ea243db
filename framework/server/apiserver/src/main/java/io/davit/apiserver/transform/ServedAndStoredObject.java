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
public record ServedAndStoredObject(ObjectNode served, ObjectNode stored) {

    /** @param json the object in the served version */
    public static ServedAndStoredObject of(ServedVersion servedVersion, CachedObject object, byte[] json) {
        ObjectNode parsed = Json.parseObject(json);
        boolean asStored = servedVersion.definition().isCustomResource() || servedVersion.isServedAsStored(object);
        return new ServedAndStoredObject(parsed, asStored ? parsed : object.tree());
    }

    /**
     * Creates an instance for a compact JSON response with only cells and metadata. The metadata is copied as raw text,
     * and the managed fields, which no built-in column uses, are not parsed.
     */
    public static ServedAndStoredObject ofMetadata(ServedVersion servedVersion, CachedObject object, byte[] json) {
        if (!servedVersion.isServedAsStored(object)) {
            return of(servedVersion, object, json);
        }
        ObjectNode parsed = Json.object()
                .putRawValue(
                        "metadata", new RawValue(new String(StoredJson.extractMetadata(json), StandardCharsets.UTF_8)));
        return new ServedAndStoredObject(
                parsed,
                Json.parseObject(
                        servedVersion.definition().isCustomResource()
                                ? json
                                : StoredJson.withEmptyManagedFields(json)));
    }
}
