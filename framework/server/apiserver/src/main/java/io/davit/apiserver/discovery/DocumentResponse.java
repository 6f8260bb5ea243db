package io.davit.apiserver.discovery;

import java.util.Map;

/** A fully rendered response. */
public record DocumentResponse(int code, String contentType, byte[] body, Map<String, String> headers) {

    public DocumentResponse {
        headers = Map.copyOf(headers);
    }

    public static DocumentResponse of(int code, String contentType, byte[] body) {
        return new DocumentResponse(code, contentType, body, Map.of());
    }
}
