package io.davit.kinds.openapi;

import io.davit.model.GroupVersionKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An OpenAPI operation, independent of the OpenAPI version.
 *
 * @param method the lowercase HTTP method
 * @param action the {@code x-kubernetes-action}; empty for discovery
 * @param kind the kind that it operates on; null for discovery
 * @param parameters the query and path parameters
 * @param body the request body; null if there is none
 * @param responses the possible responses
 * @param consumes the media types of the request body
 * @param produces the media types of the responses
 */
record Operation(
        String method,
        String id,
        String description,
        String action,
        @Nullable GroupVersionKind kind,
        List<Parameter> parameters,
        @Nullable Body body,
        List<Response> responses,
        List<String> consumes,
        List<String> produces) {

    /** A parameter. {@code in} is {@code query} or {@code path}. */
    record Parameter(String name, String in, String type, String description) {

        static Parameter query(String name, String type, String description) {
            return new Parameter(name, "query", type, description);
        }

        static Parameter path(String name, String description) {
            return new Parameter(name, "path", "string", description);
        }
    }

    record Body(String definition, boolean required) {}

    /** A response. {@code definition} is its schema: empty for no content, or {@code string} for plain text. */
    record Response(String code, String description, String definition) {}
}
