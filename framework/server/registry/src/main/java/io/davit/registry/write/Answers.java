package io.davit.registry.write;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.cache.CachedObject;
import io.davit.registry.cache.ObjectView;
import io.davit.registry.cache.StoredJson;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import java.util.Arrays;
import tools.jackson.databind.node.ObjectNode;

/** Bytes for the answers to writes. */
final class Answers {

    private Answers() {}

    /** The object just stored, as its request's version shows it; converted only where that is not the stored form. */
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

    /** Spares the first reader of this state the same comparison. */
    private static void markShownAsStored(ServedVersion served, Meta meta, long revision) {
        StoredResource resource = served.stored();
        CachedObject cached =
                resource.isCached() ? resource.cache().get(resource.key(meta.namespace(), meta.name())) : null;
        if (cached != null && cached.revision() == revision) {
            cached.setShownAsStored(served.codec().view());
        }
    }

    /** What was only tried: {@code stored} is what would have been stored. */
    static byte[] unstored(ServedVersion served, ObjectNode working, byte[] stored, String resourceVersion) {
        return bytes(served.codec().answer(working, stored), resourceVersion);
    }

    /** An object as it was. */
    static byte[] of(ServedVersion served, ObjectNode working, String resourceVersion) {
        return bytes(served.codec().workingToServed(working.deepCopy()), resourceVersion);
    }

    private static byte[] bytes(ObjectNode answer, String resourceVersion) {
        Meta.of(answer).resourceVersion(resourceVersion);
        return Json.bytes(answer);
    }
}
