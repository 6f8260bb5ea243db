package com.example.download;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(Downloads.class)
class DownloadsTest {

    @Test
    void reportsProgressAndTheChecksum(TestCluster cluster) throws Exception {
        var rest = new CountDownLatch(1);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 8192);
            exchange.getResponseBody().write(new byte[4096]);
            exchange.getResponseBody().flush();
            await(rest);
            exchange.getResponseBody().write(new byte[4096]);
            exchange.close();
        });
        server.start();
        try {
            Download download = cluster.apply("""
                    apiVersion: example.com/v1
                    kind: Download
                    metadata: {name: zeros}
                    spec: {url: "http://127.0.0.1:%d/"}
                    """.formatted(server.getAddress().getPort()));
            cluster.await(Download.class, "zeros", it -> it.getStatus().equals(new Download.Status(4096, null)));

            rest.countDown();
            assertThat(cluster.awaitReady(download).getStatus())
                    .isEqualTo(new Download.Status(
                            8192, "9f1dcbc35c350d6027f98be0f5c8b43b42ca52b7604459c0c42be3aa88913d47"));
        } finally {
            server.stop(0);
        }
    }

    @ExploreFaults
    @Tag("slow")
    void readsTheFileDespiteFaults(TestCluster cluster) {
        cluster.awaitReady(cluster.apply("""
                apiVersion: example.com/v1
                kind: Download
                metadata: {name: code}
                spec: {url: "%s"}
                """.formatted(getClass().getResource("DownloadsTest.class"))));
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void readsAnotherFileThroughRestarts(TestCluster cluster) {
        for (String file : List.of("DownloadsTest.class", "Downloads.class"))
            cluster.awaitReady(cluster.apply("""
                    apiVersion: example.com/v1
                    kind: Download
                    metadata: {name: code}
                    spec: {url: "%s"}
                    """.formatted(getClass().getResource(file))));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
