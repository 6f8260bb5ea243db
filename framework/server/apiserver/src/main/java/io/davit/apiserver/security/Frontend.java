package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** Pages for browsers on the port of the API. A frontend sees each request before authentication, and may answer it or change its headers. */
@FunctionalInterface
public interface Frontend {

    /** The answer; null to pass the request on to the API. Called on the event loop. */
    @Nullable
    Mono<Void> answer(Visit visit);

    /**
     * One request.
     *
     * @param target the path and the query, as they were sent
     * @param visitor authenticates the request with the headers that it has at subscription; empty for unknown and anonymous clients
     */
    record Visit(String target, HttpServerRequest request, HttpServerResponse response, Mono<Visitor> visitor) {}

    /**
     * An authenticated client.
     *
     * @param token its bearer token; empty when it has shown none
     * @param notAfter the end of its certificate; {@link Instant#MAX} when it has shown none
     */
    record Visitor(Caller caller, String token, Instant notAfter) {

        @Override
        public String toString() {
            return caller.name();
        }
    }
}
