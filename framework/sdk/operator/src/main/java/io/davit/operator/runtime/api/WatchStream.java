package io.davit.operator.runtime.api;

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
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The events of a watch, as they come.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes">Efficient detection of changes</a>
 */
public final class WatchStream<T extends HasMetadata> implements Closeable {

    /** Something that happened. */
    public sealed interface Event<T extends HasMetadata> {

        /** The {@code resourceVersion} up to which everything has been told. */
        String revision();
    }

    /** An object was added or changed. */
    public record Present<T extends HasMetadata>(T object) implements Event<T> {

        @Override
        public String revision() {
            return object.getMetadata().getResourceVersion();
        }
    }

    /** @param object as it was when it was deleted */
    public record Gone<T extends HasMetadata>(T object) implements Event<T> {

        @Override
        public String revision() {
            return object.getMetadata().getResourceVersion();
        }
    }

    /** Nothing has changed up to this revision. */
    public record Bookmark<T extends HasMetadata>(String revision) implements Event<T> {}

    private interface ObjectReading<T> {
        T read() throws IOException;
    }

    private final InputStream source;
    private final LineReader lines;
    private final ObjectMapper json;
    private final ObjectReader objects;
    private final ObjectDecoder<T> decoder;
    private boolean cut;

    WatchStream(InputStream source, ObjectMapper json, Class<T> kind) {
        this.source = source;
        this.lines = new LineReader(source);
        this.json = json;
        this.objects = UpdatedFields.skippedBy(json.readerFor(kind));
        this.decoder = new ObjectDecoder<>(json, kind);
    }

    /**
     * Waits for the next event; null when the server has ended the watch, as it does from time to time. An object that its class cannot hold comes as
     * a {@linkplain Unreadable placeholder}.
     *
     * @throws KubernetesClientException if the server reports an error: with code 410 it no longer knows what happened since the watch's start
     * @throws UncheckedIOException if the server sent something that is not an event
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
            return lines.next();
        } catch (IOException e) {
            cut = true;
            throw new IOException("the connection was closed", e);
        }
    }

    private @Nullable Event<T> decode(byte[] line) {
        try (JsonParser from = json.createParser(line)) {
            return event(from, () -> objects.readValue(from));
        } catch (IOException | RuntimeException | StackOverflowError first) {
            try (JsonParser from = ObjectDecoder.parser(line, line.length)) {
                return event(from, () -> decoder.next(from, line));
            } catch (IOException e) {
                throw new UncheckedIOException("the server sent a malformed watch event", e);
            }
        }
    }

    /** Reads the fields in the order in which every API server writes them: first the type, then the object. Null for a blank line. */
    private @Nullable Event<T> event(JsonParser from, ObjectReading<T> object) throws IOException {
        if (from.nextToken() == null) {
            return null;
        }
        String type = "";
        Event<T> event = null;
        for (String field = from.nextFieldName(); field != null; field = from.nextFieldName()) {
            from.nextToken();
            switch (field) {
                case "type" -> type = from.getText();
                case "object" ->
                    event = switch (type) {
                        case "ADDED", "MODIFIED" -> new Present<>(object.read());
                        case "DELETED" -> new Gone<>(object.read());
                        case "ERROR" -> throw problem(json.readValue(from, Status.class));
                        // Not as one of its kind, so that nothing has to be known of that while nothing happens.
                        default ->
                            new Bookmark<>(json.<JsonNode>readTree(from)
                                    .at("/metadata/resourceVersion")
                                    .asText());
                    };
                default -> from.skipChildren();
            }
        }
        if (event == null) {
            throw new IOException("the watch event has no object");
        }
        return event;
    }

    private static KubernetesClientException problem(Status status) {
        return new KubernetesClientException(
                status.getMessage(), Objects.requireNonNullElse(status.getCode(), 500), status);
    }

    /** Tells the server that nobody listens any more, if there still is a connection. */
    @Override
    public void close() throws IOException {
        if (!cut) {
            source.close();
        }
    }
}
