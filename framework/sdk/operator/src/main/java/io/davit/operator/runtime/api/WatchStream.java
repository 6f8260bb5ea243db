package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * A stream of watch events.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes">Efficient
 *     detection of changes</a>
 */
public final class WatchStream<T extends HasMetadata> implements Closeable {

    /** A watch event. */
    public sealed interface Event<T extends HasMetadata> {

        /** Returns the {@code resourceVersion} up to which all changes have been delivered. */
        String revision();
    }

    /**
     * An object was added or changed.
     *
     * @param json the JSON from which it was read
     */
    public record Upserted<T extends HasMetadata>(T object, ByteBuffer json) implements Event<T> {

        @Override
        public String revision() {
            return object.getMetadata().getResourceVersion();
        }
    }

    /**
     * @param object its last state before the deletion
     */
    public record Deleted<T extends HasMetadata>(T object) implements Event<T> {

        @Override
        public String revision() {
            return object.getMetadata().getResourceVersion();
        }
    }

    /** Nothing has changed up to this revision. */
    public record Bookmark<T extends HasMetadata>(String revision) implements Event<T> {}

    private interface ObjectParser<T> {
        T read() throws IOException;
    }

    /** How API servers start and end the line of an added or changed object. */
    private static final List<byte[]> EVENT_PREFIXES = Stream.of("ADDED", "MODIFIED")
            .map(type -> ("{\"type\":\"" + type + "\",\"object\":").getBytes(StandardCharsets.UTF_8))
            .toList();

    private static final byte[] EVENT_SUFFIX = {'}', '\n'};

    private final InputStream source;
    private final LineReader lineReader;
    private final ObjectMapper json;
    private final Supplier<ObjectReader> objectReader;
    private final WriteResponseDecoder.@Nullable Decoder<T> cacheDecoder;
    private final ObjectDecoder<T> decoder;
    private boolean truncated;

    /** @param cacheDecoder decodes the added and changed objects of a cache */
    WatchStream(
            InputStream source,
            ObjectMapper json,
            Class<T> kind,
            WriteResponseDecoder.@Nullable Decoder<T> cacheDecoder) {
        this.source = source;
        this.lineReader = new LineReader(source);
        this.json = json;
        this.cacheDecoder = cacheDecoder;
        // Creating a reader introspects the class, which an idle watch never needs.
        this.objectReader =
                SingletonSupplier.of(() -> UpdateEntrySkippingDeserializer.enableSkipping(json.readerFor(kind)));
        this.decoder = new ObjectDecoder<>(json, kind);
    }

    /**
     * Blocks for the next event, and returns null when the API server closes the watch, which it does periodically. An
     * object that cannot be deserialized is returned as a {@linkplain Unreadable placeholder}.
     *
     * @throws KubernetesClientException if the server reports an error; code 410 means that the {@code resourceVersion}
     *     has expired
     * @throws UncheckedIOException if the server sent a malformed event
     * @throws IOException if the connection is lost
     */
    public @Nullable Event<T> next() throws IOException {
        for (byte[] line = nextLine(); line != null; line = nextLine()) {
            Event<T> event = decode(line);
            if (event != null) {
                return event;
            }
        }
        return null;
    }

    private byte @Nullable [] nextLine() throws IOException {
        try {
            return lineReader.readLine();
        } catch (IOException e) {
            truncated = true;
            throw new IOException("the connection was closed", e);
        }
    }

    private @Nullable Event<T> decode(byte[] line) {
        try {
            if (cacheDecoder != null && tryDecodeUpsert(line, cacheDecoder) instanceof Event<T> upsert) {
                return upsert;
            }
            try (JsonParser parser = json.createParser(line)) {
                return readEvent(
                        parser,
                        line,
                        () -> ObjectDecoder.requireConverted(objectReader.get().<T>readValue(parser)));
            }
        } catch (IOException | RuntimeException | StackOverflowError first) {
            try (JsonParser parser = ObjectDecoder.newParser(line, line.length)) {
                return readEvent(parser, line, () -> decoder.decodeNext(parser, line));
            } catch (IOException e) {
                throw new UncheckedIOException("the server sent a malformed watch event", e);
            }
        }
    }

    /** Finds the object without parsing the line. Returns null for any other type of event or format. */
    private @Nullable Event<T> tryDecodeUpsert(byte[] line, WriteResponseDecoder.Decoder<T> shared) throws IOException {
        int end = line.length - EVENT_SUFFIX.length;
        for (byte[] prefix : EVENT_PREFIXES) {
            int start = prefix.length;
            if (start < end
                    && Arrays.equals(line, 0, start, prefix, 0, start)
                    && Arrays.equals(line, end, line.length, EVENT_SUFFIX, 0, EVENT_SUFFIX.length)) {
                return new Upserted<>(
                        shared.decode(line, start, end - start), ByteBuffer.wrap(line, start, end - start));
            }
        }
        return null;
    }

    /** Reads the fields in the order in which every API server writes them: first the type, then the object. Null for a blank line. */
    private @Nullable Event<T> readEvent(JsonParser parser, byte[] line, ObjectParser<T> objectParser)
            throws IOException {
        if (parser.nextToken() == null) {
            return null;
        }
        String type = "";
        Event<T> event = null;
        for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
            parser.nextToken();
            switch (field) {
                case "type" -> type = parser.getText();
                case "object" ->
                    event = switch (type) {
                        case "ADDED", "MODIFIED" -> {
                            JsonLocation start = parser.currentTokenLocation();
                            yield new Upserted<>(
                                    objectParser.read(), ObjectDecoder.sliceParsedBytes(start, parser, line));
                        }
                        case "DELETED" -> new Deleted<>(objectParser.read());
                        case "ERROR" -> throw toException(json.readValue(parser, Status.class));
                        // Parsed as a tree, so that an idle watch never triggers introspection of the kind's class.
                        default ->
                            new Bookmark<>(json.<JsonNode>readTree(parser)
                                    .at("/metadata/resourceVersion")
                                    .asText());
                    };
                default -> parser.skipChildren();
            }
        }
        if (event == null) {
            throw new IOException("the watch event has no object");
        }
        return event;
    }

    private static KubernetesClientException toException(Status status) {
        return new KubernetesClientException(
                status.getMessage(), Objects.requireNonNullElse(status.getCode(), 500), status);
    }

    /** Cancels the watch request if it is still connected. */
    @Override
    public void close() throws IOException {
        if (!truncated) {
            source.close();
        }
    }
}
