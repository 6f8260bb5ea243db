package io.davit.app.rights;

import io.davit.app.client.ClientException;
import io.davit.app.rights.AuditedRequest.Outcome;
import io.davit.model.json.Json;
import io.davit.rbac.Action;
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
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.ObjectReader;

/**
 * Reads the events of audit logs one after the other, whatever the size of the files: lines of JSON as API servers write them, lists of events as
 * they send them to webhooks, and either as other programs lay it out. Compressed files are recognized by their first bytes.
 *
 * @see <a href="https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/#audit-k8s-io-v1-Event">Event</a>
 */
final class AuditLog {

    private static final int BUFFER = 1 << 16;
    private static final int GZIP = 0x1f8b;

    /** A log may have some, where copies were cut; another file has nothing else. */
    private static final int MOST_DAMAGED = 500;

    private static final int FORBIDDEN = 403;
    private static final int CREATED = 201;

    /** Leaves the file open: what follows a damaged line is read, too. */
    private static final ObjectReader EVENTS = Json.mapper().reader().without(StreamReadFeature.AUTO_CLOSE_SOURCE);

    private final Consumer<AuditedRequest> requests;
    private long events;
    private long damaged;

    AuditLog(Consumer<AuditedRequest> requests) {
        this.requests = requests;
    }

    /** How many events there were, each stage of a request being one. */
    long events() {
        return events;
    }

    /** How many lines were no JSON, as the last one of a file that was copied while it grew. */
    long damaged() {
        return damaged;
    }

    /** @param file {@code -} for standard input */
    void read(Path file) {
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

    void read(InputStream in) throws IOException {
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
        Map<String, String> texts = new HashMap<>();
        Map<String, Map<String, String>> parts = new HashMap<>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            switch (name) {
                case "items" -> value(parser);
                case "stage", "verb", "requestURI", "stageTimestamp" -> texts.put(name, text(parser));
                case "user", "impersonatedUser", "objectRef", "responseStatus", "annotations" ->
                    parts.put(name, texts(parser));
                default -> parser.skipChildren();
            }
        }
        if (texts.containsKey("stage")) {
            events++;
            if (!texts.get("stage").equals("RequestReceived")) {
                requests.accept(request(texts, parts));
            }
        }
    }

    private static Map<String, String> texts(JsonParser parser) {
        Map<String, String> texts = new HashMap<>();
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            parser.skipChildren();
            return texts;
        }
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            texts.put(name, text(parser));
        }
        return texts;
    }

    private static String text(JsonParser parser) {
        String text = parser.currentToken().isScalarValue() ? parser.getValueAsString() : null;
        parser.skipChildren();
        return text == null ? "" : text;
    }

    private static AuditedRequest request(Map<String, String> texts, Map<String, Map<String, String>> parts) {
        Map<String, String> user = parts.getOrDefault("impersonatedUser", parts.getOrDefault("user", Map.of()));
        return new AuditedRequest(
                user.getOrDefault("username", ""),
                action(texts, parts.get("objectRef")),
                outcome(
                        parts.getOrDefault("responseStatus", Map.of()).getOrDefault("code", ""),
                        parts.getOrDefault("annotations", Map.of())
                                .getOrDefault("authorization.k8s.io/decision", "forbid")),
                !texts.getOrDefault("stage", "").equals("ResponseStarted"),
                texts.getOrDefault("stageTimestamp", ""));
    }

    private static Action action(Map<String, String> texts, @Nullable Map<String, String> object) {
        String verb = texts.getOrDefault("verb", "");
        if (object == null) {
            return new Action.OnPath(verb, texts.getOrDefault("requestURI", "").split("\\?", 2)[0]);
        }
        String subresource = object.getOrDefault("subresource", "");
        // Whoever may create an object may not be held to its name: the authorizer does not know it yet.
        boolean isNameless = verb.equals("create") && subresource.isEmpty();
        return new Action.OnResource(
                verb,
                object.getOrDefault("apiGroup", ""),
                object.getOrDefault("resource", ""),
                subresource,
                object.getOrDefault("namespace", ""),
                isNameless ? "" : object.getOrDefault("name", ""));
    }

    private static Outcome outcome(String code, String decision) {
        if (code.equals(String.valueOf(FORBIDDEN))) {
            return decision.equals("forbid") ? Outcome.FORBIDDEN : Outcome.REFUSED_LATER;
        }
        return code.equals(String.valueOf(CREATED)) ? Outcome.CREATED : Outcome.OTHER;
    }
}
