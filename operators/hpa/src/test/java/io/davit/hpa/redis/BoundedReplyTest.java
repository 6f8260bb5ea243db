package io.davit.hpa.redis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.hpa.http.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads from a stub server on loopback that sends a fixed reply. */
class BoundedReplyTest {

    static Stream<Arguments> replies() {
        return Stream.of(
                Arguments.of("$2000000000\r\n", "larger than"),
                Arguments.of("*2000000000\r\n", "larger than"),
                Arguments.of("+" + "x".repeat(1 << 20), "larger than"),
                Arguments.of("*1\r\n".repeat(100_000), "no valid reply"),
                Arguments.of("HTTP/1.1 400 hunter2\r\n", "no valid reply"),
                Arguments.of("-ERR unknown command AUTH hunter2\r\n", "rejected a command (ERR)"));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("replies")
    void rejectsAnUnusableReplyWithoutQuotingIt(String reply, String message) throws IOException {
        try (ServerSocket stub = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(new FutureTask<>(() -> {
                try (Socket client = stub.accept()) {
                    client.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
                    return client.getInputStream().readAllBytes();
                }
            }));
            RedisServer server = new RedisServer(
                    new Endpoint(
                            RedisServer.parseUrl("redis://localhost:" + stub.getLocalPort()),
                            Map.of(),
                            Endpoint.Tls.DEFAULT),
                    "",
                    "hunter2");

            assertThatThrownBy(() -> server.open(stub.getInetAddress(), Duration.ofMinutes(1)))
                    .hasMessageContaining(message)
                    .hasMessageNotContaining("hunter2");
        }
    }
}
