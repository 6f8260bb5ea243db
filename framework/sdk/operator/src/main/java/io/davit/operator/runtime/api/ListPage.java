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
 * @param itemSources the JSON of each item, as views of the response body
 */
record ListPage<T>(ListMeta metadata, List<T> items, List<ByteBuffer> itemSources) {

    /** Consumes the item at the parser's current token. */
    interface ItemAction {
        void run() throws IOException;
    }

    private interface ItemReader<T> {
        T read() throws IOException;
    }

    static <T extends HasMetadata> ListPage<T> read(byte[] body, ObjectMapper mapper, Class<T> type)
            throws IOException {
        try (JsonParser parser = mapper.createParser(body)) {
            return read(parser, body, mapper, () -> ObjectDecoder.requireConverted(parser.readValueAs(type)));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // Decoding each item on its own parses it twice, so only a page that needs it pays for that.
            ObjectDecoder<T> decoder = new ObjectDecoder<>(mapper, type);
            try (JsonParser parser = ObjectDecoder.newParser(body, body.length)) {
                return read(parser, body, mapper, () -> decoder.decodeNext(parser, body));
            }
        }
    }

    private static <T> ListPage<T> read(JsonParser parser, byte[] body, ObjectMapper mapper, ItemReader<T> item)
            throws IOException {
        List<T> items = new ArrayList<>();
        List<ByteBuffer> sources = new ArrayList<>();
        ListMeta metadata = forEachItem(parser, mapper, () -> {
            JsonLocation start = parser.currentTokenLocation();
            items.add(item.read());
            sources.add(ObjectDecoder.sliceParsedBytes(start, parser, body));
        });
        return new ListPage<>(metadata, items, sources);
    }

    /** Returns the metadata of the list. */
    static ListMeta forEachItem(JsonParser parser, ObjectMapper mapper, ItemAction action) throws IOException {
        ListMeta metadata = new ListMeta();
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new IOException("not a list");
        }
        for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
            JsonToken value = parser.nextToken();
            switch (field) {
                case "metadata" -> metadata = mapper.readValue(parser, ListMeta.class);
                case "items" -> {
                    // Go writes an empty list as null in some places.
                    while (value == JsonToken.START_ARRAY && parser.nextToken() != JsonToken.END_ARRAY) {
                        action.run();
                    }
                }
                default -> parser.skipChildren();
            }
        }
        return metadata;
    }
}
