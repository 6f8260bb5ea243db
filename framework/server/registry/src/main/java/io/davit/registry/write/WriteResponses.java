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
    static byte[] stored(ServedVersion served, ObjectNode working, byte[] stored, long revision) {
        ObjectView view = served.codec().view();
        if (!view.rendersStored()) {
            if (!served.codec().readsBackUnchanged(working)) {
                ObjectNode answer = served.codec().answer(working, stored);
                if (!Arrays.equals(Json.bytes(answer), stored)) {
                    return bytes(answer, Long.toString(revision));
                }
            }
            markShownAsStored(served, Meta.of(working), revision);
        }
        return StoredJson.withRevision(stored, revision);
    }

    /** Caches the comparison result, so that the first read of this revision need not repeat it. */
    private static void markShownAsStored(ServedVersion served, Meta meta, long revision) {
        StoredResource resource = served.stored();
        CachedObject cached =
                resource.isCached() ? resource.cache().get(resource.key(meta.namespace(), meta.name())) : null;
        if (cached != null && cached.revision() == revision) {
            cached.setShownAsStored(served.codec().view());
        }
    }

    /** Renders an object that was not stored, as in a dry run. {@code stored} is what would have been written. */
    static byte[] unstored(ServedVersion served, ObjectNode working, byte[] stored, String resourceVersion) {
        return bytes(served.codec().answer(working, stored), resourceVersion);
    }

    /** Renders an existing object with the given resourceVersion. */
    static byte[] of(ServedVersion served, ObjectNode working, String resourceVersion) {
        return bytes(served.codec().workingToServed(working.deepCopy()), resourceVersion);
    }

    private static byte[] bytes(ObjectNode answer, String resourceVersion) {
        Meta.of(answer).resourceVersion(resourceVersion);
        return Json.bytes(answer);
    }
}
