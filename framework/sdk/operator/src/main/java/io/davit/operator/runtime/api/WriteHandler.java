package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;

/** Handles the mutating requests of an {@link ApiClient} in place of the API server. */
@FunctionalInterface
public interface WriteHandler {

    /** Returns the response body. */
    JsonNode handle(String method, String path, String contentType, JsonNode body);
}
