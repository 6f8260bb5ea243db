package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.PinnedCertificate;
import io.davit.port.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The API server requests pod logs from a node, which is a plain HTTPS server here. */
class NodeLogsTest {

    private static final Credential NODE_CERTIFICATE = Keyring.inMemory(
                    HostNames.of(List.of("localhost")), Clock.systemUTC())
            .serving();

    private static TestApiServer server;
    private static HttpsServer kubelet;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = TestApiServer.start();
        kubelet = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        kubelet.setHttpsConfigurator(
                new HttpsConfigurator(ClientTls.trusting(List.of(NODE_CERTIFICATE.certificate()), NODE_CERTIFICATE)) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        parameters.setSSLParameters(getSSLContext().getDefaultSSLParameters());
                    }
                });
        kubelet.createContext("/containerLogs/default/there/c", NodeLogsTest::respond);
        kubelet.start();
        int port = kubelet.getAddress().getPort();
        createNode("known", port, PinnedCertificate.fingerprint(NODE_CERTIFICATE.certificate()));
        createNode("changed", port, "00");
        createNode("silent", FreePort.next(), "");
        createPod("there", "known");
        createPod("missing", "known");
        createPod("elsewhere", "changed");
        createPod("unreachable", "silent");
    }

    @AfterAll
    static void stop() {
        kubelet.stop(0);
        server.close();
    }

    private static void respond(HttpExchange exchange) throws IOException {
        assertThat(exchange).isInstanceOf(HttpsExchange.class);
        byte[] log = ("asked for " + exchange.getRequestURI() + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, log.length);
        exchange.getResponseBody().write(log);
        exchange.close();
    }

    private static void createNode(String name, int port, String fingerprint) throws IOException, InterruptedException {
        post("/api/v1/nodes", """
                {"metadata": {"name": "%1$s", "annotations": {"davit.io/kubelet-certificate": "%3$s"}},
                 "status": {"addresses": [{"type": "Hostname", "address": "%1$s"},
                                          {"type": "InternalDNS", "address": "%1$s.localhost"}],
                            "daemonEndpoints": {"kubeletEndpoint": {"Port": %2$d}}}}
                """.formatted(name, port, fingerprint));
    }

    private static void createPod(String name, String node) throws IOException, InterruptedException {
        post("/api/v1/namespaces/default/pods", """
                {"metadata": {"name": "%s"}, "spec": {"nodeName": "%s", "containers": [{"name": "c", "image": "i"}]}}
                """.formatted(name, node));
    }

    private static void post(String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> created = server.send("POST", path, body, TestApiServer.ADMIN_TOKEN);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
    }

    private static HttpResponse<String> getLog(String pod, String query) throws IOException, InterruptedException {
        return server.send(
                "GET", "/api/v1/namespaces/default/pods/" + pod + "/log" + query, "", TestApiServer.ADMIN_TOKEN);
    }

    @Test
    void proxiesLogsFromTheNode() throws IOException, InterruptedException {
        HttpResponse<String> log = getLog("there", "?tailLines=5&timestamps=true&pretty=true");

        assertThat(log.statusCode()).isEqualTo(200);
        assertThat(log.body()).isEqualTo("asked for /containerLogs/default/there/c?tailLines=5&timestamps=true\n");
        assertThat(getLog("missing", "").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"binary.k8s.io", "base64.binary.k8s.io"})
    void streamsALogOverAWebSocket(String protocol) throws Exception {
        StringBuilder received = new StringBuilder();
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        WebSocket socket = server.client()
                .newWebSocketBuilder()
                .header("Authorization", "Bearer " + TestApiServer.ADMIN_TOKEN)
                .subprotocols(protocol)
                .buildAsync(
                        URI.create("wss://127.0.0.1:" + server.port() + "/api/v1/namespaces/default/pods/there/log"),
                        new WebSocket.Listener() {
                            @Override
                            public @Nullable CompletionStage<?> onBinary(
                                    WebSocket from, ByteBuffer data, boolean last) {
                                received.append(StandardCharsets.UTF_8.decode(data));
                                from.request(1);
                                return null;
                            }

                            @Override
                            public @Nullable CompletionStage<?> onText(
                                    WebSocket from, CharSequence data, boolean last) {
                                return onBinary(
                                        from,
                                        ByteBuffer.wrap(Base64.getDecoder().decode(data.toString())),
                                        last);
                            }

                            @Override
                            public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
                                closed.complete(code);
                                return closed;
                            }
                        })
                .get(1, TimeUnit.MINUTES);

        assertThat(closed.get(1, TimeUnit.MINUTES)).isEqualTo(WebSocket.NORMAL_CLOSURE);
        assertThat(socket.getSubprotocol()).isEqualTo(protocol);
        assertThat(received).hasToString("asked for /containerLogs/default/there/c\n");
    }

    @Test
    void rejectsAnUntrustedKubelet() throws IOException, InterruptedException {
        assertThat(getLog("elsewhere", "").body()).contains("does not match the pinned fingerprint");
    }

    @Test
    void reportsWhyANodeIsUnreachable() throws IOException, InterruptedException {
        HttpResponse<String> log = getLog("unreachable", "");

        assertThat(log.statusCode()).isEqualTo(500);
        assertThat(log.body())
                .contains("https://silent.localhost:", "/containerLogs/default/unreachable/c")
                .contains("connect: connection refused");
    }

    @Test
    void rejectsExecWithoutConnectionUpgrade() throws IOException, InterruptedException {
        HttpResponse<String> exec = server.send(
                "POST",
                "/api/v1/namespaces/default/pods/there/exec?command=ls&stdout=true",
                "",
                TestApiServer.ADMIN_TOKEN);

        assertThat(exec.statusCode()).isEqualTo(400);
        assertThat(exec.body()).contains("Upgrade request required");
    }
}
