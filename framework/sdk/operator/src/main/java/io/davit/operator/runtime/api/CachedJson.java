package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Converts between a cached object and the JSON from which it was read. The API server's JSON is kept instead of
 * serializing the object, because a class may not serialize everything that it deserializes.
 */
public final class CachedJson {

    private CachedJson() {}

    /** Returns a copy of a readable object's JSON in which {@code metadata.managedFields} is an empty list. */
    public static byte[] withoutManagedFields(ApiClient api, ByteBuffer json) {
        byte[] source = new byte[json.remaining()];
        json.get(json.position(), source);
        try (JsonParser parser = api.mapper().createParser(source)) {
            parser.nextToken();
            if (!moveToField(parser, "metadata")
                    || !moveToField(parser, "managedFields")
                    || !parser.isExpectedStartArrayToken()) {
                return source;
            }
            int start = (int) parser.currentTokenLocation().getByteOffset() + 1;
            parser.skipChildren();
            int end = (int) parser.currentLocation().getByteOffset() - 1;
            return ByteBuffer.allocate(source.length - (end - start))
                    .put(source, 0, start)
                    .put(source, end, source.length - end)
                    .array();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Moves from the start of an object to the value of one of its fields, and returns whether there is one. */
    private static boolean moveToField(JsonParser parser, String field) throws IOException {
        if (!parser.hasToken(JsonToken.START_OBJECT)) {
            return false;
        }
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (name.equals(field)) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }

    /** Decodes JSON that still has its managed fields, and replaces them with their digest. */
    public static <T extends HasMetadata> T decodeAndDigest(ApiClient api, byte[] json, Class<T> type, String manager) {
        try {
            return api.observed(api.decoder(type).decodeForCache(json, 0, json.length), manager);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Decodes an object as {@link ApiClient#observed} returned it, with the digest of its applied fields. */
    public static <T extends HasMetadata> T decode(
            ApiClient api,
            byte[] json,
            Class<T> type,
            long appliedDigest,
            List<String> otherAppliers,
            StatusManagers statusManagers) {
        try {
            T object = api.decoder(type).decode(json, 0, json.length);
            ObservedMeta meta = ObservedMeta.of(object);
            meta.setManagedFields(null);
            meta.recordStatusManagers(statusManagers);
            meta.recordAppliedDigest(appliedDigest);
            meta.recordOtherAppliers(otherAppliers);
            return object;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
