package io.davit.apiserver.discovery;

import java.util.Map;

/** A fully rendered response. */
public record Document(int code, String contentType, byte[] body, Map<String, String> headers) {

    public Document {
        headers = Map.copyOf(headers);
    }

    public static Document of(int code, String contentType, byte[] body) {
        return new Document(code, contentType, body, Map.of());
    }
}
