package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/** Server shutdown, as clients observe it. */
class ShutdownTest {

    @Test
    void endsWatchesWithTerminalChunkOnShutdown() throws Exception {
        TestApiServer server = TestApiServer.start();
        try (SSLSocket watch = openWatch(server)) {
            long startTime = System.nanoTime();
            server.close();

            String all = new String(watch.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(all).endsWith("\r\n0\r\n\r\n");
            assertThat(Duration.ofNanos(System.nanoTime() - startTime)).isLessThan(Duration.ofSeconds(3));
        }
    }

    /** Opens a watch, and reads its headers and first event. */
    private static SSLSocket openWatch(TestApiServer server) throws Exception {
        SSLSocket socket = (SSLSocket) server.sslContext().getSocketFactory().createSocket("127.0.0.1", server.port());
        String request = "GET /api/v1/namespaces?watch=true HTTP/1.1\r\nHost: davit\r\nAuthorization: Bearer "
                + TestApiServer.ADMIN_TOKEN + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        InputStream in = socket.getInputStream();
        StringBuilder received = new StringBuilder();
        while (received.indexOf("\"ADDED\"") < 0) {
            received.append((char) in.read());
        }
        return socket;
    }
}
