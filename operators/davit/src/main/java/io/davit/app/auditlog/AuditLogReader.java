package io.davit.app.auditlog;

import io.davit.admin.client.ClientException;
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
 * Streams events from audit logs of any size. Accepts JSON lines as API servers write them, event lists as sent to
 * audit webhooks, and reformatted variants of both. Compression is detected from the magic bytes.
 *
 * @see <a href="https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/#audit-k8s-io-v1-Event">Event</a>
 */
public final class AuditLogReader {

    private static final int BUFFER_SIZE = 1 << 16;
    private static final int GZIP_MAGIC = 0x1f8b;

    /** An audit log may have a few truncated lines; a file with more invalid lines than this is not an audit log. */
    private static final int MAX_MALFORMED_LINES = 500;

    /** Does not close the source, so that reading can resume after an invalid line. */
    private static final ObjectReader EVENT_READER = Json.mapper()
            .reader()
            .without(StreamReadFeature.AUTO_CLOSE_SOURCE)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Set<String> includedFields;
    private final Consumer<ObjectNode> listener;
    private long eventCount;
    private long malformedLineCount;

    /**
     * @param includedFields the event fields to read; others are skipped
     * @param listener receives every event except those of stage {@code RequestReceived}
     */
    public AuditLogReader(Set<String> includedFields, Consumer<ObjectNode> listener) {
        this.includedFields = includedFields;
        this.listener = listener;
    }

    /** Returns the number of events, counting each stage of a request separately. */
    public long eventCount() {
        return eventCount;
    }

    /**
     * Returns the number of lines that were not valid JSON, such as the last line of a file copied while being written.
     */
    public long malformedLineCount() {
        return malformedLineCount;
    }

    /** @param file {@code -} for standard input */
    public void read(Path file) {
        try (InputStream in = decompress(file.toString().equals("-") ? System.in : Files.newInputStream(file))) {
            read(in);
        } catch (NoSuchFileException e) {
            throw new ClientException(file + " does not exist", e);
        } catch (IOException e) {
            throw new ClientException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static InputStream decompress(InputStream file) throws IOException {
        BufferedInputStream in = new BufferedInputStream(file, BUFFER_SIZE);
        in.mark(2);
        int first = in.read() << 8 | in.read();
        in.reset();
        return first == GZIP_MAGIC ? new GZIPInputStream(in, BUFFER_SIZE) : in;
    }

    private void read(InputStream in) throws IOException {
        try {
            readEvents(in);
        } catch (EOFException e) {
            malformedLineCount++; // a compressed file that was copied while being written
        } catch (JacksonIOException e) {
            if (!(e.getCause() instanceof EOFException)) {
                throw new IOException(e.getMessage(), e);
            }
            malformedLineCount++;
        }
    }

    private void readEvents(InputStream in) throws IOException {
        InputStream rest = in;
        while (true) {
            JsonParser parser = EVENT_READER.createParser(rest);
            try {
                while (parser.nextToken() != null) {
                    readValue(parser);
                }
                return;
            } catch (StreamReadException e) {
                malformedLineCount++;
                if (malformedLineCount > MAX_MALFORMED_LINES) {
                    throw new ClientException(
                            "more than %,d lines are not valid JSON: is this an audit log?"
                                    .formatted(MAX_MALFORMED_LINES),
                            e);
                }
                rest = skipLine(parser, rest);
            }
        }
    }

    /** Returns the input that follows the line in which the parser failed. */
    private static InputStream skipLine(JsonParser parser, InputStream in) throws IOException {
        ByteArrayOutputStream buffered = new ByteArrayOutputStream();
        parser.releaseBuffered(buffered);
        PushbackInputStream rest =
                new PushbackInputStream(new SequenceInputStream(new ByteArrayInputStream(buffered.toByteArray()), in));
        int next = rest.read();
        // if the parser has already consumed the line end, the next event starts here
        while (next >= 0 && next != '\n' && next != '{') {
            next = rest.read();
        }
        if (next == '{') {
            rest.unread(next);
        }
        return rest;
    }

    private void readValue(JsonParser parser) {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                readValue(parser);
            }
        } else if (parser.currentToken() == JsonToken.START_OBJECT) {
            readEvent(parser);
        } else {
            malformedLineCount++;
        }
    }

    private void readEvent(JsonParser parser) {
        ObjectNode event = Json.object();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            if (name.equals("items")) {
                readValue(parser);
            } else if (name.equals("stage") || includedFields.contains(name)) {
                event.set(name, EVENT_READER.readTree(parser));
            } else {
                parser.skipChildren();
            }
        }
        if (event.has("stage")) {
            eventCount++;
            if (!event.path("stage").asString("").equals("RequestReceived")) {
                listener.accept(event);
            }
        }
    }
}
