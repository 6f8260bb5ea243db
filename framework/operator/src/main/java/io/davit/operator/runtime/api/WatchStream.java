package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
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

    private final InputStream source;
    private final ObjectMapper json;
    private final ObjectReader objects;
    private @Nullable JsonParser parser;
    private boolean cut;

    WatchStream(InputStream source, ObjectMapper json, Class<T> kind) {
        this.source = source;
        this.json = json;
        this.objects = UpdatedFields.skippedBy(json.readerFor(kind));
    }

    /**
     * Waits for the next event; null when the server has ended the watch, as it does from time to time.
     *
     * @throws KubernetesClientException if the server reports a mistake: with code 410 it no longer knows what happened since the watch's start
     */
    public @Nullable Event<T> next() throws IOException {
        try {
            if (parser == null) {
                // Which waits for the first bytes.
                parser = json.getFactory().createParser(source);
            }
            return parser.nextToken() == null ? null : event(parser);
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            cut = true;
            throw new IOException("the connection ended", e);
        }
    }

    /** Reads the fields in the order in which every API server writes them: first the type, then the object. */
    private Event<T> event(JsonParser from) throws IOException {
        String type = "";
        Event<T> event = null;
        for (String field = from.nextFieldName(); field != null; field = from.nextFieldName()) {
            from.nextToken();
            switch (field) {
                case "type" -> type = from.getText();
                case "object" ->
                    event = switch (type) {
                        case "ADDED", "MODIFIED" -> new Present<>(objects.<T>readValue(from));
                        case "DELETED" -> new Gone<>(objects.<T>readValue(from));
                        case "ERROR" -> throw problem(from.readValueAs(Status.class));
                        // Not as one of its kind, so that nothing has to be known of that while nothing happens.
                        default ->
                            new Bookmark<>(from.<JsonNode>readValueAsTree()
                                    .at("/metadata/resourceVersion")
                                    .asText());
                    };
                default -> from.skipChildren();
            }
        }
        if (event == null) {
            throw new IOException("an event without an object");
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
