package io.davit.apiserver.watch;

import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.transform.ServedAndStoredObject;
import io.davit.apiserver.transform.Transformer;
import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CacheEvent;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.StoredJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes the events of one watch as Tables, metadata or protobuf. Only the first Table includes the column
 * definitions. Errors are not transformed.
 */
public final class TransformingWatchEncoder implements WatchEncoder {

    private static final int FRAME_OVERHEAD_BYTES = 128;

    private final ServedVersion servedVersion;
    private final Encoding encoding;
    private final Transformer transformer;
    private final @Nullable String metadataPrefix;
    private boolean firstEventEncoded;

    public TransformingWatchEncoder(ServedVersion servedVersion, Encoding encoding, Transformer transformer) {
        this.servedVersion = servedVersion;
        this.encoding = encoding;
        this.transformer = transformer;
        this.metadataPrefix = transformer.partialMetadataJsonPrefix();
    }

    @Override
    public byte[] encodeEvent(String type, CachedObject object) {
        byte[] json = servedVersion.current().render(object);
        if (encoding == Encoding.PROTOBUF && transformer.isPassThrough()) {
            return Protobuf.encodeWatchFrame(type, json);
        }
        return encoding != Encoding.PROTOBUF
                        && metadataPrefix != null
                        && servedVersion.current().isServedAsStored(object)
                ? encodeMetadataLine(type, json)
                : encodeFrame(type, ServedAndStoredObject.of(servedVersion, object, json));
    }

    @Override
    public byte[] encodeEvent(String type, CachedObject object, CacheEvent sourceEvent) {
        return transformer.producesTables()
                ? encodeEvent(type, object)
                : sourceEvent.getOrEncodeFrame(
                        new FrameCacheKey(servedVersion.current().codec().view(), type, encoding, metadataPrefix),
                        () -> encodeEvent(type, object));
    }

    private record FrameCacheKey(
            Object view,
            String type,
            Encoding encoding,
            @Nullable String metadataPrefix) {}

    /** Copies the metadata without parsing it, because the garbage collector watches the metadata of every object. */
    private byte[] encodeMetadataLine(String type, byte[] stored) {
        ByteArrayOutputStream line = new ByteArrayOutputStream(stored.length + FRAME_OVERHEAD_BYTES);
        line.writeBytes(
                ("{\"type\":\"" + type + "\",\"object\":" + metadataPrefix).getBytes(StandardCharsets.US_ASCII));
        line.writeBytes(StoredJson.extractMetadata(stored));
        line.writeBytes("}}\n".getBytes(StandardCharsets.US_ASCII));
        return line.toByteArray();
    }

    @Override
    public byte[] encodeBookmark(long revision, boolean initialEventsEnd) {
        ObjectNode object = WatchEncoder.createBookmarkObject(servedVersion, revision, initialEventsEnd);
        return encodeFrame("BOOKMARK", new ServedAndStoredObject(object, object));
    }

    @Override
    public byte[] encodeError(ApiException rejection) {
        return encodeLine("ERROR", Statuses.fromException(rejection));
    }

    private byte[] encodeFrame(String type, ServedAndStoredObject object) {
        ObjectNode document = transformer.transformEvent(object, !firstEventEncoded);
        firstEventEncoded = true;
        return encodeLine(type, document);
    }

    private byte[] encodeLine(String type, ObjectNode object) {
        if (encoding == Encoding.PROTOBUF) {
            return Protobuf.encodeWatchFrame(type, Json.bytes(object));
        }
        ObjectNode event = Json.object().put("type", type);
        event.set("object", object);
        return ResponseSerializer.appendNewline(Json.bytes(event));
    }
}
