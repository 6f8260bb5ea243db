package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Wire-level behavior: unusual request targets, and watches over WebSocket. */
class WireProtocolTest {

    private static final String ADMIN_AUTHORIZATION_HEADER = "Bearer admin-token";

    private static TestApiServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestApiServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void servesEquivalentPathEncodings() throws Exception {
        assertThat(sendRawGet("/api/v1/namespaces/default/configmaps//", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 200");
        assertThat(sendRawGet("/api/v1/namespaces/default/%63onfigmaps", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 200");
        assertThat(sendRawGet("/api/v1/namespaces/default%2Fconfigmaps", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 200");
        assertThat(sendRawGet("/api/v1/namespaces/default/configmaps?limit=1&x=%zz", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 200");
        assertThat(sendRawGet("/api/v1/namespaces/default/configmaps;x=y", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 404");
        assertThat(sendRawGet("//api/v1", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 404")
                .endsWith("404 page not found\n");
        assertThat(sendRawGet("/api/v1/namespaces/default/configmaps/%zz", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 400");
        assertThat(sendRawGet("/api/v1/namespaces/default/configmaps/a|b{", ADMIN_AUTHORIZATION_HEADER))
                .startsWith("HTTP/1.1 404");
    }

    @Test
    void enforcesAuthorizationForEveryPathEncoding() throws Exception {
        for (String path : List.of(
                "//api/v1/secrets",
                "/version/../api/v1/secrets",
                "/api%2Fv1%2Fsecrets",
                "/api/v1/namespaces/default/secrets/",
                "/livez/%2e%2e/api/v1/secrets",
                "/api/v1/watch/secrets")) {
            assertThat(sendRawGet(path, "Bearer alice-token")).as(path).startsWith("HTTP/1.1 403");
        }
    }

    @Test
    void ignoresASpoofedRequestTarget() throws Exception {
        String response = sendRawGet("/api/v1/secrets", "Bearer alice-token\r\ndavit-request-target: /version");

        assertThat(response).startsWith("HTTP/1.1 403");
    }

    @Test
    void sendsEachWatchEventAsOneWebSocketMessage() throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        WebSocket socket = server.client()
                .newWebSocketBuilder()
                .header("Authorization", ADMIN_AUTHORIZATION_HEADER)
                .buildAsync(
                        URI.create("wss://127.0.0.1:" + server.port()
                                + "/api/v1/namespaces/default/configmaps?watch=true&fieldSelector=metadata.name%3Dw"),
                        new QueueingListener(events))
                .get(10, TimeUnit.SECONDS);
        String body = "{\"metadata\":{\"name\":\"w\"}}";
        assertThat(server.send("POST", "/api/v1/namespaces/default/configmaps", body, TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(201);
        assertThat(events.poll(10, TimeUnit.SECONDS))
                .startsWith("{\"type\":\"ADDED\",\"object\":{")
                .contains("\"name\":\"w\"")
                .endsWith("}");
        socket.abort();
    }

    /** Returns the raw response, and closes the connection. */
    private static String sendRawGet(String target, String authorization) throws IOException {
        try (SSLSocket socket =
                (SSLSocket) server.sslContext().getSocketFactory().createSocket("127.0.0.1", server.port())) {
            String request = "GET " + target + " HTTP/1.1\r\nHost: davit\r\nConnection: close\r\nAuthorization: "
                    + authorization + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private record QueueingListener(BlockingQueue<String> events) implements WebSocket.Listener {

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            events.add(data.toString());
            socket.request(1);
            return null;
        }
    }
}
