package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListMeta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of a list response. An item that cannot be deserialized becomes a {@linkplain Unreadable placeholder}.
 *
 * <p>Jackson's class introspection is expensive, so it is deferred until there is an item: most kinds have no objects
 * in most clusters.
 *
 * @param sources the JSON of each item, as views of the response body
 */
record ListPage<T>(ListMeta metadata, List<T> items, List<ByteBuffer> sources) {

    /** Consumes the item at the parser's current token. */
    interface ItemAction {
        void run() throws IOException;
    }

    private interface ItemReader<T> {
        T read() throws IOException;
    }

    static <T extends HasMetadata> ListPage<T> read(byte[] body, ObjectMapper json, Class<T> type) throws IOException {
        try (JsonParser from = json.createParser(body)) {
            return read(from, body, json, () -> from.readValueAs(type));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // Decoding each item on its own parses it twice, so only a page that needs it pays for that.
            ObjectDecoder<T> decoder = new ObjectDecoder<>(json, type);
            try (JsonParser from = ObjectDecoder.newParser(body, body.length)) {
                return read(from, body, json, () -> decoder.decodeNext(from, body));
            }
        }
    }

    private static <T> ListPage<T> read(JsonParser from, byte[] body, ObjectMapper json, ItemReader<T> item)
            throws IOException {
        List<T> items = new ArrayList<>();
        List<ByteBuffer> sources = new ArrayList<>();
        ListMeta metadata = forEachItem(from, json, () -> {
            JsonLocation start = from.currentTokenLocation();
            items.add(item.read());
            sources.add(ObjectDecoder.consumedSince(start, from, body));
        });
        return new ListPage<>(metadata, items, sources);
    }

    /** Returns the metadata of the list. */
    static ListMeta forEachItem(JsonParser from, ObjectMapper json, ItemAction action) throws IOException {
        ListMeta metadata = new ListMeta();
        if (from.nextToken() != JsonToken.START_OBJECT) {
            throw new IOException("not a list");
        }
        for (String field = from.nextFieldName(); field != null; field = from.nextFieldName()) {
            JsonToken value = from.nextToken();
            switch (field) {
                case "metadata" -> metadata = json.readValue(from, ListMeta.class);
                case "items" -> {
                    // Go writes an empty list as null in some places.
                    while (value == JsonToken.START_ARRAY && from.nextToken() != JsonToken.END_ARRAY) {
                        action.run();
                    }
                }
                default -> from.skipChildren();
            }
        }
        return metadata;
    }
}
