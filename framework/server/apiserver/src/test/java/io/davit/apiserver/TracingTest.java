package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.davit.apiserver.tracing.TracingSettings;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.server.HttpServer;
import tools.jackson.databind.node.ObjectNode;

/** The server exports spans only for requests that their clients have sampled. */
class TracingTest {

    private static final String TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String OTHER_TRACE_ID = "aaaabbbbccccdddd1111222233334444";

    private final List<byte[]> exportedPayloads = new CopyOnWriteArrayList<>();
    private final List<String> propagatedTraceparents = new CopyOnWriteArrayList<>();

    @Test
    void continuesAndPropagatesClientTraces() throws Exception {
        DisposableServer collector = startCollector();
        try (TlsServer webhook = new TlsServer(this::handleAdmissionReview)) {
            try (TestApiServer server = TestApiServer.start(
                    options -> options.withTracing(new TracingSettings("127.0.0.1:" + collector.port(), 0)))) {
                registerWebhook(server, webhook);
                HttpResponse<String> created = server.send(server.newRequest(
                                "/api/v1/namespaces/default/configmaps", TestApiServer.ADMIN_TOKEN)
                        .header("traceparent", "00-" + TRACE_ID + "-00f067aa0ba902b7-01")
                        .header("Content-Type", "application/json")
                        .POST(java.net.http.HttpRequest.BodyPublishers.ofString("{\"metadata\":{\"name\":\"traced\"}}"))
                        .build());
                assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
                server.send(server.newRequest("/version", TestApiServer.ALICE_TOKEN)
                        .header("traceparent", "00-" + OTHER_TRACE_ID + "-00f067aa0ba902b7-01")
                        .build());
            }
            String exported = exportedPayloads.stream()
                    .map(each -> new String(each, StandardCharsets.ISO_8859_1))
                    .collect(Collectors.joining());
            assertThat(exported)
                    .contains("POST /api/v1/namespaces/{:namespace}/configmaps")
                    .contains("POST " + webhook.url())
                    .contains(decodeHex(TRACE_ID))
                    .as("only administrators may have each of their requests told of")
                    .doesNotContain(decodeHex(OTHER_TRACE_ID));
            assertThat(propagatedTraceparents)
                    .singleElement()
                    .asString()
                    .startsWith("00-" + TRACE_ID)
                    .endsWith("-01");
        } finally {
            collector.disposeNow();
        }
    }

    private static String decodeHex(String id) {
        return new String(HexFormat.of().parseHex(id), StandardCharsets.ISO_8859_1);
    }

    /** Starts a collector with a minimal gRPC implementation. */
    private DisposableServer startCollector() {
        return HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .protocol(HttpProtocol.H2C)
                .handle((request, response) -> request.receive()
                        .aggregate()
                        .asByteArray()
                        .doOnNext(exportedPayloads::add)
                        .then(Mono.defer(() -> response.header("Content-Type", "application/grpc")
                                .header("Trailer", "grpc-status")
                                .trailerHeaders(trailers -> trailers.set("grpc-status", "0"))
                                .sendByteArray(Mono.just(new byte[5]))
                                .then())))
                .bindNow();
    }

    private void handleAdmissionReview(HttpExchange exchange) throws IOException {
        try (exchange) {
            propagatedTraceparents.add(exchange.getRequestHeaders().getFirst("traceparent"));
            String uid = Json.parse(exchange.getRequestBody().readAllBytes())
                    .path("request")
                    .path("uid")
                    .asString("");
            ObjectNode response =
                    Json.object().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
            response.putObject("response").put("uid", uid).put("allowed", true);
            byte[] body = Json.bytes(response);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static void registerWebhook(TestApiServer server, TlsServer webhook) throws Exception {
        ObjectNode configuration = (ObjectNode) Json.parse("""
                {"metadata": {"name": "traced"}, "webhooks": [{"name": "traced.davit.io", "sideEffects": "None",
                 "admissionReviewVersions": ["v1"],
                 "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}]}]}
                """);
        ((ObjectNode) configuration.path("webhooks").path(0))
                .putObject("clientConfig")
                .put("url", webhook.url())
                .put(
                        "caBundle",
                        Base64.getEncoder().encodeToString(webhook.caPem().getBytes(StandardCharsets.US_ASCII)));
        HttpResponse<String> created = server.send(
                "POST",
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                Json.text(configuration),
                TestApiServer.ADMIN_TOKEN);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
    }
}
