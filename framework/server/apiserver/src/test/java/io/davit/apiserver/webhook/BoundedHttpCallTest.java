package io.davit.apiserver.webhook;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BoundedHttpCallTest {

    @Test
    void rejectsAnOversizedResponse() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(new byte[2 << 20]);
            }
        });
        server.start();
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        HttpRequest request = HttpRequest.newBuilder(uri).build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThatThrownBy(() -> BoundedHttpCall.send(client, request, Duration.ofMinutes(1)))
                    .isInstanceOf(IOException.class)
                    .hasStackTraceContaining("larger than 1 MiB");
        } finally {
            server.stop(0);
        }
    }
}
