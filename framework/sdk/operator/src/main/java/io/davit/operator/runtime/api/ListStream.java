package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListMeta;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/** Reads a page of a list response as it arrives, and holds one item in memory at a time. */
final class ListStream {

    private static final JsonFactory JSON_FACTORY = JsonFactory.builder()
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    private ListStream() {}

    /** Passes each item with its JSON to the action, and returns the metadata of the page. */
    static <T extends HasMetadata> ListMeta read(
            InputStream body, ObjectMapper mapper, Class<T> type, BiConsumer<T, ByteBuffer> action) throws IOException {
        ObjectDecoder<T> decoder = new ObjectDecoder<>(mapper, type);
        try (JsonParser parser = ObjectDecoder.newParser(body)) {
            ListMeta metadata = ListPage.forEachItem(parser, mapper, () -> {
                byte[] item = copyCurrentValue(parser);
                action.accept(decoder.decode(item, 0, item.length), ByteBuffer.wrap(item));
            });
            // Closing the body before its end would close the connection.
            body.transferTo(OutputStream.nullOutputStream());
            return metadata;
        }
    }

    private static byte[] copyCurrentValue(JsonParser parser) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator generator = JSON_FACTORY.createGenerator(bytes)) {
            generator.copyCurrentStructure(parser);
        }
        return bytes.toByteArray();
    }
}
