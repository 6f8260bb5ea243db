package io.davit.registry.write;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ObjectView;
import io.davit.registry.watchcache.StoredJson;
import java.util.Arrays;
import tools.jackson.databind.node.ObjectNode;

/** Serializes the responses to writes. */
final class WriteResponses {

    private WriteResponses() {}

    /** Renders a stored object in the request's version, converting it only if that differs from the stored form. */
    static byte[] renderStored(ServedVersion servedVersion, ObjectNode working, byte[] stored, long revision) {
        ObjectView view = servedVersion.codec().view();
        if (!view.servesStoredBytes()) {
            if (!servedVersion.codec().isResponseSameAsStored(working)) {
                ObjectNode response = servedVersion.codec().toResponse(working, stored);
                if (!Arrays.equals(Json.bytes(response), stored)) {
                    return serialize(response, Long.toString(revision));
                }
            }
            markServedAsStored(servedVersion, Meta.of(working), revision);
        }
        return StoredJson.withRevision(stored, revision);
    }

    /** Caches the comparison result, so that the first read of this revision need not repeat it. */
    private static void markServedAsStored(ServedVersion servedVersion, Meta meta, long revision) {
        StoredResource resource = servedVersion.storage();
        CachedObject cached =
                resource.isCached() ? resource.cache().get(resource.key(meta.namespace(), meta.name())) : null;
        if (cached != null && cached.revision() == revision) {
            cached.markServedAsStored(servedVersion.codec().view());
        }
    }

    /** Renders an object that was not stored, as in a dry run. {@code stored} is what would have been written. */
    static byte[] renderWithoutStoring(
            ServedVersion servedVersion, ObjectNode working, byte[] stored, String resourceVersion) {
        return serialize(servedVersion.codec().toResponse(working, stored), resourceVersion);
    }

    /** Renders an existing object with the given resourceVersion. */
    static byte[] renderExisting(ServedVersion servedVersion, ObjectNode working, String resourceVersion) {
        return serialize(servedVersion.codec().workingToServed(working.deepCopy()), resourceVersion);
    }

    private static byte[] serialize(ObjectNode response, String resourceVersion) {
        Meta.of(response).resourceVersion(resourceVersion);
        return Json.bytes(response);
    }
}
