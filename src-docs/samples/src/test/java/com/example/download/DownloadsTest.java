package com.example.download;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.TestPropertySource;

@OperatorTest(Downloads.class)
@TestPropertySource(properties = "downloads.allowed-hosts=127.0.0.1")
class DownloadsTest {

    static HttpServer server;

    @BeforeAll
    static void serveEachPathAsItsContent() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(exchange.getRequestURI().getPath().getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    @Test
    void opensNeitherFilesNorOtherHosts(TestCluster cluster) {
        for (String url : List.of("file://127.0.0.1/nothing", url("a").replace("127.0.0.1", "localhost"))) {
            cluster.awaitReason(cluster.apply(download("forbidden", url)), "ForbiddenUrl");
        }
    }

    @Test
    void reportsProgressAndTheChecksum(TestCluster cluster) throws Exception {
        var rest = new CountDownLatch(1);
        server.createContext("/zeros", exchange -> {
            exchange.sendResponseHeaders(200, 8192);
            exchange.getResponseBody().write(new byte[4096]);
            exchange.getResponseBody().flush();
            await(rest);
            exchange.getResponseBody().write(new byte[4096]);
            exchange.close();
        });
        Download download = cluster.apply(download("zeros", url("zeros")));
        cluster.await(Download.class, "zeros", it -> it.getStatus().equals(new Download.Status(4096, null)));

        rest.countDown();
        assertThat(cluster.awaitReady(download).getStatus())
                .isEqualTo(new Download.Status(
                        8192, "9f1dcbc35c350d6027f98be0f5c8b43b42ca52b7604459c0c42be3aa88913d47"));
    }

    @ExploreFaults
    @Tag("slow")
    void readsTheFileDespiteFaults(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(download("code", url("first"))));
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void readsAnotherFileThroughRestarts(TestCluster cluster) {
        for (String file : List.of("first", "second"))
            cluster.awaitReady(cluster.apply(download("code", url(file))));
    }

    private static String download(String name, String url) {
        return "{apiVersion: example.com/v1, kind: Download, metadata: {name: %s}, spec: {url: '%s'}}".formatted(name, url);
    }

    private static String url(String file) {
        return "http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), file);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
