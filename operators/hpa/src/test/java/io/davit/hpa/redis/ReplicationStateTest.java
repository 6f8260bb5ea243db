package io.davit.hpa.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.connection.ConnectionPool;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.http.EndpointAllowlist;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import org.junit.jupiter.api.Test;

class ReplicationStateTest {

    @Test
    void keepsReadingThroughAProxyThatHangsUpOnHello() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                var pool = new ConnectionPool<RedisConnection>(
                        new EndpointAllowlist(List.of("redis://127.0.0.1:*"), List.of("127.0.0.1/32")),
                        Duration.ofSeconds(30))) {
            RedisServer server = new RedisServer(
                    new Endpoint(
                            RedisServer.parseUrl("redis://127.0.0.1:" + proxy.getLocalPort()),
                            Map.of(),
                            Endpoint.Tls.DEFAULT),
                    "",
                    "");
            for (int i = 0; i < 2; i++) {
                Thread.ofVirtual().start(() -> serveUntilHello(proxy));

                RedisBacklog backlog = pool.exchange(
                        "shop", server, connection -> RedisBacklog.read(connection, new Trigger.Redis("jobs", null)));

                assertThat(backlog).isEqualTo(new RedisBacklog(7, "the server does not say whether it is a replica"));
            }
        }
    }

    private static void serveUntilHello(ServerSocket proxy) {
        Map<String, String> replies = Map.of("TYPE", "+list\r\n", "LLEN", ":7\r\n");
        try (Socket client = proxy.accept()) {
            Scanner requests = new Scanner(client.getInputStream(), StandardCharsets.UTF_8);
            for (String word = requests.next(); !word.equals("HELLO"); word = requests.next()) {
                client.getOutputStream().write(replies.getOrDefault(word, "").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
