package io.davit.operator.runtime.management;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.io.Resource;
import org.springframework.util.MimeTypeUtils;

/** Calls the route for a request, writes its response, and records {@code http.server.requests} as Spring does. */
final class RequestDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);
    private static final List<String> OUTCOMES_BY_STATUS_CLASS =
            List.of("INFORMATIONAL", "SUCCESS", "REDIRECTION", "CLIENT_ERROR", "SERVER_ERROR");
    private static final Set<String> STANDARD_HTTP_METHODS =
            Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final int CHUNK_BYTES = 65536;

    private final List<Route> routes;
    private final ObservationRegistry observationRegistry;
    private final ObjectMapper mapper = new ObjectMapper()
            .registerModules(new JavaTimeModule(), new Jdk8Module())
            .disable(
                    SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                    SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                    SerializationFeature.FAIL_ON_EMPTY_BEANS);

    RequestDispatcher(List<Route> routes, ObservationRegistry observationRegistry) {
        this.routes = routes;
        this.observationRegistry = observationRegistry;
    }

    /** Blocks until the response is written. */
    void dispatch(HttpServerRequest request, Buffer body) {
        String method = request.method().name();
        Observation observation = Observation.createNotStarted("http.server.requests", observationRegistry)
                .lowCardinalityKeyValue("method", STANDARD_HTTP_METHODS.contains(method) ? method : "UNKNOWN")
                .lowCardinalityKeyValue("uri", "UNKNOWN")
                .lowCardinalityKeyValue("exception", "none");
        HttpServerResponse response = request.response();
        tagStatus(observation, response).start();
        try {
            writeResponse(invokeMatchingRoute(request, body, observation), response);
        } catch (IOException | RuntimeException e) {
            observation
                    .error(e)
                    .lowCardinalityKeyValue("exception", e.getClass().getSimpleName());
            if (response.headWritten() || response.closed()) {
                request.connection().close();
            } else {
                LOG.error("{} {} failed", method, request.path(), e);
                response.setStatusCode(500).end();
            }
        } finally {
            tagStatus(observation, response).stop();
        }
    }

    private static Observation tagStatus(Observation observation, HttpServerResponse response) {
        int status = response.getStatusCode();
        return observation
                .lowCardinalityKeyValue("status", String.valueOf(status))
                .lowCardinalityKeyValue(
                        "outcome",
                        OUTCOMES_BY_STATUS_CLASS.get(Math.clamp(status / 100, 1, OUTCOMES_BY_STATUS_CLASS.size()) - 1));
    }

    private WebEndpointResponse<?> invokeMatchingRoute(
            HttpServerRequest request, Buffer body, Observation observation) {
        String path = Objects.requireNonNullElse(request.path(), "");
        try {
            PathTemplate.decode(path);
            request.params();
        } catch (IllegalArgumentException e) {
            return new WebEndpointResponse<>("invalid percent-encoding in the URL", 400, MimeTypeUtils.TEXT_PLAIN);
        }
        String method = request.method().equals(HttpMethod.HEAD)
                ? "GET"
                : request.method().name();
        int status = 404;
        for (Route route : routes) {
            Optional<Map<String, Object>> variables = route.path().match(path);
            if (variables.isPresent()) {
                if (route.method().equals(method)) {
                    observation.lowCardinalityKeyValue("uri", route.path().pattern());
                    return route.handler().handle(request, variables.get(), body);
                }
                status = 405;
            }
        }
        return new WebEndpointResponse<>(status);
    }

    private void writeResponse(WebEndpointResponse<?> result, HttpServerResponse response) throws IOException {
        response.setStatusCode(result.getStatus())
                .putHeader(
                        "Content-Type",
                        Objects.toString(result.getContentType(), MimeTypeUtils.APPLICATION_JSON_VALUE));
        switch (result.getBody()) {
            case null -> response.end();
            case String text -> response.end(text);
            case byte[] bytes -> response.end(Buffer.buffer(bytes));
            case Resource resource -> streamResource(resource, response);
            case Object value -> response.end(Buffer.buffer(mapper.writeValueAsBytes(value)));
        }
    }

    /** Waits for each chunk, because a heap dump does not fit into memory. */
    private static void streamResource(Resource resource, HttpServerResponse response) throws IOException {
        try (InputStream source = resource.getInputStream()) {
            response.setChunked(true);
            for (byte[] chunk = source.readNBytes(CHUNK_BYTES);
                    chunk.length > 0;
                    chunk = source.readNBytes(CHUNK_BYTES)) {
                response.write(Buffer.buffer(chunk))
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
            }
            response.end();
        }
    }
}
