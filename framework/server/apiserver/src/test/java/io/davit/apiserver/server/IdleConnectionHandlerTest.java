package io.davit.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

class IdleConnectionHandlerTest {

    private static final Duration IDLE_TIMEOUT = Duration.ofMillis(300);

    private DisposableServer server;

    @BeforeEach
    void start() {
        server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .doOnChannelInit((observer, channel, remote) ->
                        channel.pipeline().addFirst(new IdleConnectionHandler(IDLE_TIMEOUT)))
                .route(routes -> routes.get("/soon", (request, response) -> response.sendString(Mono.just("done")))
                        .get(
                                "/watch",
                                (request, response) -> response.sendHeaders().then(Mono.never())))
                .bindNow();
    }

    @AfterEach
    void stop() {
        server.disposeNow();
    }

    @Test
    void closesAnIdleConnection() throws IOException {
        try (Socket silent = connect();
                Socket answered = sendGet("/soon")) {
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            assertThat(answered.getInputStream().readAllBytes()).asString().contains("done");
        }
    }

    @Test
    void keepsAConnectionWithAnActiveRequest() throws IOException {
        try (Socket watching = sendGet("/watch")) {
            InputStream response = watching.getInputStream();
            assertThat(response.readNBytes(15)).asString().isEqualTo("HTTP/1.1 200 OK");
            watching.setSoTimeout(4 * (int) IDLE_TIMEOUT.toMillis());
            assertThatThrownBy(response::readAllBytes).isInstanceOf(SocketTimeoutException.class);
        }
    }

    private Socket sendGet(String path) throws IOException {
        Socket socket = connect();
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setSoTimeout(20_000);
        return socket;
    }
}
