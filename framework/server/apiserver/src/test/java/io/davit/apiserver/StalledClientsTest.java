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

/** Clients that do not read their responses use few resources, and do not block others. */
@Tag("e2e")
class StalledClientsTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final int CLIENT_COUNT = 10;
    private static final int PAYLOAD_MEGABYTES = 20;

    private final List<SSLSocket> stalledSockets = new ArrayList<>();
    private TestApiServer server;

    @BeforeEach
    void start() {
        server = TestApiServer.start();
    }

    @AfterEach
    void stop() throws IOException {
        for (SSLSocket each : stalledSockets) {
            each.close();
        }
        server.close();
    }

    @Test
    void buffersOnlyOneFrameForStalledWatch() throws Exception {
        assertThat(writeLargeConfigMap("POST", CONFIG_MAPS_PATH, 0)).isEqualTo(201);
        long before = usedDirectMemory();
        for (int i = 0; i < CLIENT_COUNT; i++) {
            startStalledRequest(CONFIG_MAPS_PATH + "?watch=true");
        }

        for (int i = 1; i < PAYLOAD_MEGABYTES; i++) {
            assertThat(writeLargeConfigMap("PUT", CONFIG_MAPS_PATH + "/big", i)).isEqualTo(200);
        }

        assertThat(usedDirectMemory() - before).isLessThan((CLIENT_COUNT * 2L) << 20);
    }

    @Test
    void buffersOnlyOneChunkForStalledList() throws Exception {
        for (int i = 0; i < PAYLOAD_MEGABYTES; i++) {
            assertThat(writeLargeConfigMap("POST", CONFIG_MAPS_PATH, "big-" + i, i))
                    .isEqualTo(201);
        }
        long before = usedDirectMemory();

        for (int i = 0; i < CLIENT_COUNT; i++) {
            startStalledRequest(CONFIG_MAPS_PATH);
        }

        assertThat(server.send("GET", CONFIG_MAPS_PATH + "/big-1", "", TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(200);
        assertThat(usedDirectMemory() - before).isLessThan((CLIENT_COUNT * 2L) << 20);
    }

    private static long usedDirectMemory() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    }

    private int writeLargeConfigMap(String method, String path, int seed) throws Exception {
        return writeLargeConfigMap(method, path, "big", seed);
    }

    private int writeLargeConfigMap(String method, String path, String name, int seed) throws Exception {
        String text = new Random(seed)
                .ints(1_000_000, 'a', 'z')
                .mapToObj(letter -> String.valueOf((char) letter))
                .collect(Collectors.joining());
        String body = "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"text\":\"%s\"}}".formatted(name, text);
        return server.send(method, path, body, TestApiServer.ADMIN_TOKEN).statusCode();
    }

    /** Sends a request, and reads only the first bytes of the response. */
    private void startStalledRequest(String path) throws IOException {
        Socket plain = new Socket();
        plain.setReceiveBufferSize(4096);
        plain.connect(new java.net.InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        SSLSocket socket = (SSLSocket)
                server.sslContext().getSocketFactory().createSocket(plain, "localhost", server.port(), true);
        stalledSockets.add(socket);
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                + TestApiServer.ADMIN_TOKEN + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
    }
}
