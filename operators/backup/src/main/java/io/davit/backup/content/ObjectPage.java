package io.davit.backup.content;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.davit.operator.client.ApiResource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Splits a page of a list response into the raw JSON of its objects. */
public final class ObjectPage {

    private static final JsonFactory JSON_FACTORY = new JsonFactory();

    private ObjectPage() {}

    /**
     * The list metadata of a page.
     *
     * @param revision the resource version of the list
     * @param continueToken the continue token; empty on the last page
     */
    public record ListMetadata(String revision, String continueToken) {}

    /** Receives the objects one at a time. */
    public interface Visitor {

        /**
         * @param json the object as a GET request would return it, including its kind
         */
        void visit(ObjectPath path, byte[] json);
    }

    /**
     * Reads an entire page, with one object in memory at a time.
     *
     * @throws IOException if it is not a list, or is truncated
     */
    public static ListMetadata split(ApiResource resource, InputStream page, Visitor visitor) throws IOException {
        ListMetadata listMetadata = new ListMetadata("", "");
        RecordingInputStream recorded = new RecordingInputStream(page);
        try (JsonParser parser = JSON_FACTORY.createParser(recorded)) {
            expect(parser, parser.nextToken(), JsonToken.START_OBJECT);
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String field = parser.currentName();
                JsonToken value = parser.nextToken();
                if (field.equals("metadata") && value == JsonToken.START_OBJECT) {
                    listMetadata = readMetadata(parser);
                } else if (field.equals("items") && value == JsonToken.START_ARRAY) {
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        readItem(resource, recorded, parser, visitor);
                    }
                    expect(parser, parser.currentToken(), JsonToken.END_ARRAY);
                } else {
                    parser.skipChildren();
                }
            }
            // Closing a response before its end would reset the connection.
            page.transferTo(OutputStream.nullOutputStream());
        }
        return listMetadata;
    }

    private static ListMetadata readMetadata(JsonParser parser) throws IOException {
        String revision = "";
        String next = "";
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            parser.nextToken();
            switch (field) {
                case "resourceVersion" -> revision = readStringOrEmpty(parser);
                case "continue" -> next = readStringOrEmpty(parser);
                default -> parser.skipChildren();
            }
        }
        return new ListMetadata(revision, next);
    }

    private static void readItem(ApiResource resource, RecordingInputStream page, JsonParser parser, Visitor visitor)
            throws IOException {
        long start = parser.currentTokenLocation().getByteOffset();
        String namespace = null;
        String name = null;
        boolean typed = false;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            parser.nextToken();
            typed |= field.equals("kind");
            if (!field.equals("metadata")) {
                parser.skipChildren();
                continue;
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String metadataField = parser.currentName();
                parser.nextToken();
                switch (metadataField) {
                    case "namespace" -> namespace = readStringOrEmpty(parser);
                    case "name" -> name = readStringOrEmpty(parser);
                    default -> parser.skipChildren();
                }
            }
        }
        long end = parser.currentLocation().getByteOffset();
        ObjectPath path = ObjectPath.of(
                resource,
                namespace == null || namespace.isEmpty() ? null : namespace,
                Objects.requireNonNull(name, "an object without a name"));
        visitor.visit(path, typed ? page.extract(start, end) : withKind(resource, page.extract(start, end)));
    }

    /** Adds the kind to an object, because lists of built-in kinds omit it from their items. */
    private static byte[] withKind(ApiResource kind, byte[] object) {
        byte[] prefix = "{\"kind\":\"%s\",\"apiVersion\":\"%s\","
                .formatted(kind.kind(), kind.apiVersion())
                .getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(prefix.length + object.length - 1)
                .put(prefix)
                .put(object, 1, object.length - 1)
                .array();
    }

    private static String readStringOrEmpty(JsonParser parser) throws IOException {
        return parser.currentToken() == JsonToken.VALUE_STRING ? parser.getText() : "";
    }

    private static void expect(JsonParser parser, @Nullable JsonToken token, JsonToken expected) throws IOException {
        if (token != expected) {
            throw new IOException(
                    "expected a list of objects, but found " + token + " at " + parser.currentTokenLocation());
        }
    }
}
