package io.davit.loadbalancer.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.network.ingress.Request;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.port.FreePort;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.WebsocketClientSpec;
import reactor.netty.http.server.WebsocketServerSpec;

/** Requests below {@code /shop} go to a server that repeats them; others are refused. */
class ReverseProxyTest {

    private static final String LOOPBACK_ADDRESS = "127.0.0.1";
    private static final Keyring SHOP_KEYRING =
            Keyring.inMemory(HostNames.of(List.of("shop.example")), Clock.systemUTC());

    private static HttpServer backend;
    private static final Semaphore CLOSED_WEB_SOCKETS = new Semaphore(0);

    private static DisposableServer webSocketBackend;
    private static ReverseProxy proxy;
    private static int httpPort;
    private static int httpsPort;

    private static final class StubRouter implements HttpRouter {

        @Override
        public Destination route(String client, Request request) {
            if (request.path().equals("/login")) {
                return new HttpsRedirect();
            }
            if (request.path().equals("/chat")) {
                return new Backend((InetSocketAddress) webSocketBackend.address(), "/");
            }
            return request.path().startsWith("/shop/")
                    ? new Backend(backend.getAddress(), request.path().substring("/shop".length()))
                    : new Rejection(404, "no shop at " + request.host() + request.path());
        }

        @Override
        public Optional<Credential> findCertificate(String host) {
            return host.equals("shop.example") ? Optional.of(SHOP_KEYRING.serving()) : Optional.empty();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext("/", ReverseProxyTest::echo);
        backend.start();
        webSocketBackend = reactor.netty.http.server.HttpServer.create()
                .host(LOOPBACK_ADDRESS)
                .handle((_, response) -> response.sendWebsocket(
                        (in, out) -> out.sendString(in.receive()
                                .asString()
                                .startWith("hello")
                                .doFinally(_ -> CLOSED_WEB_SOCKETS.release())),
                        WebsocketServerSpec.builder()
                                .protocols("chat")
                                .maxFramePayloadLength(1 << 20)
                                .build()))
                .bindNow();
        proxy = new ReverseProxy(new StubRouter());
        httpPort = FreePort.next();
        proxy.listen(LOOPBACK_ADDRESS, httpPort);
        httpsPort = FreePort.next();
        proxy.listenTls(LOOPBACK_ADDRESS, httpsPort);
    }

    @AfterAll
    static void stop() {
        proxy.close();
        backend.stop(0);
        webSocketBackend.disposeNow();
    }

    private static void echo(HttpExchange exchange) throws IOException {
        String requestSummary = "%s %s from %s by %s: "
                .formatted(
                        exchange.getRequestMethod(),
                        exchange.getRequestURI(),
                        exchange.getRequestHeaders().getFirst("X-Forwarded-For"),
                        exchange.getRequestHeaders().getFirst("X-Forwarded-Proto"));
        byte[] body = exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().set("X-Seen", "yes");
        exchange.getResponseHeaders()
                .put("Set-Cookie", exchange.getRequestHeaders().getOrDefault("Cookie", List.of()));
        exchange.sendResponseHeaders(201, 0);
        exchange.getResponseBody().write(requestSummary.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://" + LOOPBACK_ADDRESS + ":" + httpPort + path))
                            .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                            .build(),
                    BodyHandlers.ofString());
        }
    }

    @Test
    void redirectsToTheSameUrlWithHttps() throws Exception {
        HttpResponse<String> response = send("POST", "/login?next=%2F", "password");

        assertThat(response.statusCode()).isEqualTo(308);
        assertThat(response.headers().firstValue("Location")).hasValue("https://127.0.0.1/login?next=%2F");
    }

    @Test
    void routesRequestsToMatchingBackend() throws Exception {
        HttpResponse<String> response = send("GET", "/shop/cart?x=%2F", "");
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.headers().firstValue("X-Seen")).hasValue("yes");
        assertThat(response.body()).isEqualTo("GET /cart?x=%2F from 127.0.0.1 by http: ");

        String large = "x".repeat(1_000_000);
        assertThat(send("POST", "/shop/cart", large).body()).endsWith("by http: " + large);

        HttpResponse<String> rejected = send("GET", "/elsewhere", "");
        assertThat(rejected.statusCode()).isEqualTo(404);
        assertThat(rejected.body()).isEqualTo("no shop at 127.0.0.1/elsewhere\n");
    }

    @Test
    void forwardsLongUrlsAndLargeHeaders() throws IOException {
        String query = "?q=" + "x".repeat(8_000);
        String cookie = "a=" + "y".repeat(30_000);

        assertThat(sendRawGet("/shop/" + query, "Cookie: " + cookie))
                .startsWith("HTTP/1.1 201 ")
                .contains(cookie, "GET /?q=x");
    }

    @Test
    void rejectsAbsoluteFormRequestTarget() throws IOException {
        assertThat(sendRawGet(
                        "http://" + LOOPBACK_ADDRESS + ":"
                                + backend.getAddress().getPort() + "/",
                        "Accept: */*"))
                .startsWith("HTTP/1.1 400 ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void relaysWebSockets(boolean secure) throws Exception {
        SslContext tls = SslContextBuilder.forClient()
                .trustManager(SHOP_KEYRING.authority())
                .build();
        var client = reactor.netty.http.client.HttpClient.newConnection()
                .host(LOOPBACK_ADDRESS)
                .port(secure ? httpsPort : httpPort);
        String large = "x".repeat(1_000_000);

        List<String> received = (secure
                        ? client.secure(spec -> spec.sslContext(tls).serverNames(new SNIHostName("shop.example")))
                        : client)
                .websocket(WebsocketClientSpec.builder()
                        .protocols("other,chat")
                        .maxFramePayloadLength(1 << 20)
                        .build())
                .uri("/chat")
                .handle((in, out) -> in.receive()
                        .asString()
                        .take(3)
                        .mergeWith(out.sendString(Flux.just(large, String.valueOf(in.selectedSubprotocol())))
                                .then()
                                .cast(String.class)))
                .collectList()
                .block(Duration.ofMinutes(1));

        assertThat(received).containsExactly("hello", large, "chat");
        assertThat(CLOSED_WEB_SOCKETS.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void forwardsBackendResponseWhenWebSocketUpgradeIsDeclined() throws IOException {
        assertThat(sendRawGet("/shop/", "Upgrade: websocket"))
                .startsWith("HTTP/1.1 201 ")
                .endsWith("GET / from 127.0.0.1 by http: ");
    }

    private static String sendRawGet(String target, String header) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("GET " + target + " HTTP/1.1\r\nHost: shop.example\r\nConnection: close\r\n" + header
                                    + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void selectsCertificateBySniHost() throws IOException {
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), httpsPort);
                SSLSocket secure = (SSLSocket) ClientTls.trusting(List.of(SHOP_KEYRING.authority()), null)
                        .getSocketFactory()
                        .createSocket(plain, "shop.example", httpsPort, true)) {
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secure.setSSLParameters(parameters);
            secure.getOutputStream()
                    .write("GET /shop/ HTTP/1.1\r\nHost: shop.example\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(secure.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 201 ")
                    .contains("GET / from 127.0.0.1 by https: ");
        }
    }
}
