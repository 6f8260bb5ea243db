package io.davit.admin.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RawApiClientTest {

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final List<String> requestBodies = new CopyOnWriteArrayList<>();

    RawApiClientTest() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void retriesAThrottledRequestAfterTheDelay() {
        try (RawApiClient api = throttledClient(1, "1")) {
            long start = System.nanoTime();

            assertThat(api.create("/things", Json.object().put("a", 1)).isOk()).isTrue();

            assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(1_000_000_000L);
            assertThat(requestBodies).containsExactly("{\"a\":1}", "{\"a\":1}");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 11", "3600, 1", "soon, 1"})
    void givesUpIfTheServerKeepsThrottling(String retryAfter, int requests) {
        try (RawApiClient api = throttledClient(Integer.MAX_VALUE, retryAfter)) {
            assertThatThrownBy(() -> api.get("/things")).hasMessageEndingWith("has too many requests: try again later");
            assertThat(requestBodies).hasSize(requests);
        }
    }

    /** Rejects the first requests in plain text, as kube-apiserver does. */
    private RawApiClient throttledClient(int times, String retryAfter) {
        server.createContext("/", exchange -> {
            try (exchange) {
                requestBodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                boolean rejects = requestBodies.size() <= times;
                byte[] body = (rejects ? "Too many requests" : "{}").getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("Retry-After", retryAfter);
                exchange.sendResponseHeaders(rejects ? 429 : 200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return new RawApiClient(new ClientConfig(url, List.of(), false, null, "", "default"));
    }
}
