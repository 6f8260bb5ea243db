package io.davit.test.fault;

import io.davit.model.internal.ApiTransport;
import io.davit.model.internal.ApiTransport.Response;
import io.davit.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

/** Builds and reads the responses of an {@link ApiTransport}. */
public final class Responses {

    private static final Set<String> HOP_BY_HOP_HEADERS = Set.of(
            "accept-encoding",
            "authorization",
            "connection",
            "content-length",
            "expect",
            "host",
            "http2-settings",
            "keep-alive",
            "transfer-encoding",
            "upgrade",
            ":status");

    private Responses() {}

    /** Reads the whole body, which ends the request in the server, and returns a response that has it in memory. */
    public static Response buffer(Response response) {
        return withBody(response, Flux.just(read(response)));
    }

    static byte[] read(Response response) {
        return Objects.requireNonNull(chunks(response)
                        .collect(ByteArrayOutputStream::new, ByteArrayOutputStream::writeBytes)
                        .toFuture()
                        .join())
                .toByteArray();
    }

    static Flux<byte[]> chunks(Response response) {
        return JdkFlowAdapter.flowPublisherToFlux(response.body());
    }

    static Response withBody(Response response, Flux<byte[]> body) {
        return of(response.code(), response.headers(), body);
    }

    static Response of(int code, Map<String, List<String>> headers, Flux<byte[]> body) {
        return new Response(code, headers, JdkFlowAdapter.publisherToFlowPublisher(body));
    }

    static Response json(int code, byte[] body) {
        return of(code, Map.of("Content-Type", List.of("application/json")), Flux.just(body));
    }

    static Response failure(int code, String reason, String message) {
        return json(
                code,
                Json.bytes(Json.object()
                        .put("kind", "Status")
                        .put("apiVersion", "v1")
                        .put("status", "Failure")
                        .put("message", message)
                        .put("reason", reason)
                        .put("code", code)));
    }

    /** Returns a copy without the hop-by-hop headers and the credentials, which are not forwarded. */
    static Map<String, List<String>> endToEnd(Map<String, List<String>> headers) {
        Map<String, List<String>> forwarded = new LinkedHashMap<>(headers);
        forwarded.keySet().removeIf(name -> HOP_BY_HOP_HEADERS.contains(name.toLowerCase(Locale.ROOT)));
        return forwarded;
    }
}
