package io.davit.app.auditlog;

import io.davit.app.client.ClientException;
import io.davit.model.json.Json;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the events of audit logs one after the other, whatever the size of the files: lines of JSON as API servers write them, lists of events as
 * they send them to webhooks, and either as other programs lay it out. Compressed files are recognized by their first bytes.
 *
 * @see <a href="https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/#audit-k8s-io-v1-Event">Event</a>
 */
public final class AuditLog {

    private static final int BUFFER = 1 << 16;
    private static final int GZIP = 0x1f8b;

    /** A log may have some, where copies were cut; another file has nothing else. */
    private static final int MOST_DAMAGED = 500;

    /** Leaves the file open: what follows a damaged line is read, too. */
    private static final ObjectReader EVENTS = Json.mapper()
            .reader()
            .without(StreamReadFeature.AUTO_CLOSE_SOURCE)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Set<String> fields;
    private final Consumer<ObjectNode> listener;
    private long events;
    private long damaged;

    /**
     * @param fields those of an event that are read; the others are skipped
     * @param listener gets each event after the stage {@code RequestReceived}
     */
    public AuditLog(Set<String> fields, Consumer<ObjectNode> listener) {
        this.fields = fields;
        this.listener = listener;
    }

    /** How many events there were, each stage of a request being one. */
    public long events() {
        return events;
    }

    /** How many lines were no JSON, as the last one of a file that was copied while it grew. */
    public long damaged() {
        return damaged;
    }

    /** @param file {@code -} for standard input */
    public void read(Path file) {
        try (InputStream in = uncompressed(file.toString().equals("-") ? System.in : Files.newInputStream(file))) {
            read(in);
        } catch (NoSuchFileException e) {
            throw new ClientException("there is no file " + file, e);
        } catch (IOException e) {
            throw new ClientException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static InputStream uncompressed(InputStream file) throws IOException {
        BufferedInputStream in = new BufferedInputStream(file, BUFFER);
        in.mark(2);
        int first = in.read() << 8 | in.read();
        in.reset();
        return first == GZIP ? new GZIPInputStream(in, BUFFER) : in;
    }

    private void read(InputStream in) throws IOException {
        try {
            readEvents(in);
        } catch (EOFException e) {
            damaged++; // a compressed file that was copied while it grew
        } catch (JacksonIOException e) {
            if (!(e.getCause() instanceof EOFException)) {
                throw new IOException(e.getMessage(), e);
            }
            damaged++;
        }
    }

    private void readEvents(InputStream in) throws IOException {
        InputStream rest = in;
        while (true) {
            JsonParser parser = EVENTS.createParser(rest);
            try {
                while (parser.nextToken() != null) {
                    value(parser);
                }
                return;
            } catch (StreamReadException e) {
                damaged++;
                if (damaged > MOST_DAMAGED) {
                    throw new ClientException(
                            "more than %,d lines are no JSON: is it an audit log?".formatted(MOST_DAMAGED), e);
                }
                rest = afterLine(parser, rest);
            }
        }
    }

    /** What follows the line that the parser has stopped in. */
    private static InputStream afterLine(JsonParser parser, InputStream in) throws IOException {
        ByteArrayOutputStream buffered = new ByteArrayOutputStream();
        parser.releaseBuffered(buffered);
        PushbackInputStream rest =
                new PushbackInputStream(new SequenceInputStream(new ByteArrayInputStream(buffered.toByteArray()), in));
        int next = rest.read();
        // where the parser has read the end of the line already, another event begins
        while (next >= 0 && next != '\n' && next != '{') {
            next = rest.read();
        }
        if (next == '{') {
            rest.unread(next);
        }
        return rest;
    }

    private void value(JsonParser parser) {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                value(parser);
            }
        } else if (parser.currentToken() == JsonToken.START_OBJECT) {
            event(parser);
        } else {
            damaged++;
        }
    }

    private void event(JsonParser parser) {
        ObjectNode event = Json.object();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            if (name.equals("items")) {
                value(parser);
            } else if (name.equals("stage") || fields.contains(name)) {
                event.set(name, EVENTS.readTree(parser));
            } else {
                parser.skipChildren();
            }
        }
        if (event.has("stage")) {
            events++;
            if (!event.path("stage").asString("").equals("RequestReceived")) {
                listener.accept(event);
            }
        }
    }
}
