package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * Serves browser pages on the API port. A frontend sees each request before authentication, and may respond to it or
 * change its headers.
 */
@FunctionalInterface
public interface Frontend {

    /** Returns the response, or null to pass the request on to the API. Called on the event loop. */
    @Nullable
    Mono<Void> answer(Visit exchange);

    /**
     * Returns work to finish before the API sees a request that {@link #answer} passed on, or null if there is none. Its
     * failure rejects the request. Called on the event loop.
     */
    default @Nullable Mono<Void> beforeApiRequest(Visit exchange) {
        return null;
    }

    /**
     * One request.
     *
     * @param target the path and the query, as they were sent
     * @param visitor authenticates the request with the headers that it has at subscription; empty for unknown and anonymous clients
     * @param allowed whether the API server would authenticate and authorize the request at subscription
     */
    record Visit(
            String target,
            HttpServerRequest request,
            HttpServerResponse response,
            Mono<Visitor> visitor,
            Mono<Boolean> allowed) {}

    /**
     * An authenticated client.
     *
     * @param token the client's bearer token; empty if it presented none
     * @param notAfter the expiry of the certificate that names the user; {@link Instant#MAX} without one, as behind a proxy
     */
    record Visitor(Caller caller, String token, Instant notAfter) {

        @Override
        public String toString() {
            return caller.name();
        }
    }
}
