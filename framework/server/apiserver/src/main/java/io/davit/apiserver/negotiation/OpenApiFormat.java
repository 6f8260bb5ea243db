package io.davit.apiserver.negotiation;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The two formats of an OpenAPI document. */
public enum OpenApiFormat {
    JSON,
    PROTOBUF;

    /**
     * Returns the preferred format for an {@code Accept} header, or null if neither is acceptable.
     *
     * @param version {@code v2} or {@code v3}
     */
    public static @Nullable OpenApiFormat negotiate(String accept, String version) {
        if (accept.isEmpty()) {
            return JSON;
        }
        String name = "com.github.proto-openapi.spec." + version;
        Set<String> protobuf = Set.of(name + ".v1.0+protobuf", name + "@v1.0+protobuf");
        List<AcceptClause> clauses = AcceptClause.parse(accept);
        for (AcceptClause clause : clauses) {
            if (clause.quality() > 0 && clause.matches(Encoding.JSON)) {
                return JSON;
            }
            if (clause.quality() > 0 && clause.type().equals("application") && protobuf.contains(clause.subtype())) {
                return PROTOBUF;
            }
        }
        return null;
    }

    /** Returns the response's content type, regardless of the alias that was requested. */
    public String contentType(String version) {
        return this == JSON
                ? "application/json"
                : "application/com.github.proto-openapi.spec." + version + ".v1.0+protobuf";
    }
}
