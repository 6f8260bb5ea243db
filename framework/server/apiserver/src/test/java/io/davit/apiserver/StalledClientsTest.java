package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that ask and then don't read cost little, and the others go on. */
@Tag("e2e")
class StalledClientsTest {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final int CLIENTS = 10;
    private static final int MEGABYTES = 20;

    private final List<SSLSocket> stalledSockets = new ArrayList<>();
    private LocalServer server;

    @BeforeEach
    void start() {
        server = LocalServer.start();
    }

    @AfterEach
    void stop() throws IOException {
        for (SSLSocket each : stalledSockets) {
            each.close();
        }
        server.close();
    }

    @Test
    void aStalledWatchBuffersOnlyOneFrame() throws Exception {
        assertThat(write("POST", CONFIG_MAPS, 0)).isEqualTo(201);
        long before = usedDirectMemory();
        for (int i = 0; i < CLIENTS; i++) {
            startRequest(CONFIG_MAPS + "?watch=true");
        }

        for (int i = 1; i < MEGABYTES; i++) {
            assertThat(write("PUT", CONFIG_MAPS + "/big", i)).isEqualTo(200);
        }

        assertThat(usedDirectMemory() - before).isLessThan((CLIENTS * 2L) << 20);
    }

    @Test
    void aStalledListBuffersOnlyOneChunk() throws Exception {
        for (int i = 0; i < MEGABYTES; i++) {
            assertThat(write("POST", CONFIG_MAPS, "big-" + i, i)).isEqualTo(201);
        }
        long before = usedDirectMemory();

        for (int i = 0; i < CLIENTS; i++) {
            startRequest(CONFIG_MAPS);
        }

        assertThat(server.send("GET", CONFIG_MAPS + "/big-1", "", LocalServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(200);
        assertThat(usedDirectMemory() - before).isLessThan((CLIENTS * 2L) << 20);
    }

    private static long usedDirectMemory() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    }

    private int write(String method, String path, int seed) throws Exception {
        return write(method, path, "big", seed);
    }

    private int write(String method, String path, String name, int seed) throws Exception {
        String text = new Random(seed)
                .ints(1_000_000, 'a', 'z')
                .mapToObj(letter -> String.valueOf((char) letter))
                .collect(Collectors.joining());
        String body = "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"text\":\"%s\"}}".formatted(name, text);
        return server.send(method, path, body, LocalServer.ADMIN_TOKEN).statusCode();
    }

    /** Sends a request and reads the first bytes of its answer, so that it has begun. */
    private void startRequest(String path) throws IOException {
        Socket plain = new Socket();
        plain.setReceiveBufferSize(4096);
        plain.connect(new java.net.InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        SSLSocket socket =
                (SSLSocket) server.tls().getSocketFactory().createSocket(plain, "localhost", server.port(), true);
        stalledSockets.add(socket);
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                + LocalServer.ADMIN_TOKEN + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
    }
}
