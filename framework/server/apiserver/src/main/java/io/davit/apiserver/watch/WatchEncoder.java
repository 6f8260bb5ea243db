package io.davit.apiserver.watch;

import io.davit.apiserver.status.Statuses;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CacheEvent;
import io.davit.registry.watchcache.CachedObject;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.node.ObjectNode;

/** Encodes the events of one watch as frames. JSON frames end with a newline. */
public interface WatchEncoder {

    /** {@code type} is ADDED, MODIFIED or DELETED. */
    byte[] encodeEvent(String type, CachedObject object);

    /** Returns a frame that watchers may share, encoded once per event and type. */
    default byte[] encodeEvent(String type, CachedObject object, CacheEvent sourceEvent) {
        return encodeEvent(type, object);
    }

    /**
     * @param initialEventsEnd whether the bookmark marks the end of the initial events
     */
    byte[] encodeBookmark(long revision, boolean initialEventsEnd);

    byte[] encodeError(ApiException rejection);

    /** Returns an encoder for untransformed JSON objects. */
    static WatchEncoder forJson(ServedVersion servedVersion) {
        return new JsonEncoder(servedVersion);
    }

    /** Returns the object of a bookmark event, which carries the resourceVersion. */
    static ObjectNode createBookmarkObject(ServedVersion servedVersion, long revision, boolean initialEventsEnd) {
        ObjectNode object = Json.object()
                .put("kind", servedVersion.definition().kind().kind())
                .put("apiVersion", servedVersion.definition().groupVersion().toString());
        ObjectNode metadata = object.putObject("metadata").put("resourceVersion", Long.toString(revision));
        if (initialEventsEnd) {
            metadata.putObject("annotations").put("k8s.io/initial-events-end", "true");
        }
        return object;
    }

    /** Plain JSON. */
    record JsonEncoder(ServedVersion servedVersion) implements WatchEncoder {

        @Override
        public byte[] encodeEvent(String type, CachedObject object) {
            byte[] json = servedVersion.current().render(object);
            byte[] head = ("{\"type\":\"" + type + "\",\"object\":").getBytes(StandardCharsets.US_ASCII);
            byte[] frame = new byte[head.length + json.length + 2];
            System.arraycopy(head, 0, frame, 0, head.length);
            System.arraycopy(json, 0, frame, head.length, json.length);
            frame[frame.length - 2] = '}';
            frame[frame.length - 1] = '\n';
            return frame;
        }

        @Override
        public byte[] encodeEvent(String type, CachedObject object, CacheEvent sourceEvent) {
            return sourceEvent.getOrEncodeFrame(
                    new FrameCacheKey(servedVersion.current().codec().view(), type), () -> encodeEvent(type, object));
        }

        @Override
        public byte[] encodeBookmark(long revision, boolean initialEventsEnd) {
            ObjectNode object = createBookmarkObject(servedVersion, revision, initialEventsEnd);
            return encodeLine(Json.object().put("type", "BOOKMARK").set("object", object));
        }

        @Override
        public byte[] encodeError(ApiException rejection) {
            return encodeLine(Json.object().put("type", "ERROR").set("object", Statuses.fromException(rejection)));
        }

        private static byte[] encodeLine(tools.jackson.databind.JsonNode tree) {
            byte[] json = Json.bytes(tree);
            byte[] line = java.util.Arrays.copyOf(json, json.length + 1);
            line[json.length] = '\n';
            return line;
        }

        private record FrameCacheKey(Object view, String type) {}
    }
}
