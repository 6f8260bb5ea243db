package io.davit.registry.write;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.cache.StoredJson;
import io.davit.registry.resource.ServedVersion;
import tools.jackson.databind.node.ObjectNode;

/** Bytes for the answers to writes. */
final class Answers {

    private Answers() {}

    /** The object just stored, as its request's version shows it; converted only where that is not the stored form. */
    static byte[] stored(ServedVersion served, ObjectNode working, byte[] stored, long revision) {
        if (served.codec().view().rendersStored()) {
            return StoredJson.withRevision(stored, revision);
        }
        return unstored(served, working, stored, Long.toString(revision));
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
