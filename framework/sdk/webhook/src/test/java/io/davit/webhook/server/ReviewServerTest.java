package io.davit.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import io.davit.pki.ServingKeyManager;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReviewServerTest {

    private static final HostNames HOSTS = HostNames.of(List.of("127.0.0.1"));

    private volatile ServerIdentity identity = ServerIdentity.create("webhooks", HOSTS, Clock.systemUTC());

    private ReviewServer startServer(ReviewLimits limits, Function<WebhookRequest, WebhookResponse> responses) {
        return ReviewServer.start("127.0.0.1", 0, new ServingKeyManager(() -> identity.serving()), limits, responses);
    }

    private HttpClient newHttpClient() {
        return HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(identity.authorities(), null))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
    }

    private static HttpRequest postRequest(ReviewServer server, String path, int bytes) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + path))
                .POST(BodyPublishers.ofByteArray(new byte[bytes]))
                .build();
    }

    private static WebhookResponse echoPathAndLength(WebhookRequest webhookRequest) {
        return WebhookResponse.text(200, webhookRequest.path() + " " + webhookRequest.body().length);
    }

    @Test
    void respondsToAPostedReview() throws IOException, InterruptedException {
        try (ReviewServer server = startServer(ReviewLimits.DEFAULT, ReviewServerTest::echoPathAndLength);
                HttpClient client = newHttpClient()) {
            assertThat(client.send(postRequest(server, "/check/a?timeout=3s", 100_000), BodyHandlers.ofString())
                            .body())
                    .isEqualTo("/check/a 100000\n");
            HttpRequest get = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + "/"))
                    .build();
            assertThat(client.send(get, BodyHandlers.ofString()).statusCode()).isEqualTo(405);
        }
    }

    @Test
    void rejectsAnOversizedBody() throws IOException, InterruptedException {
        try (ReviewServer server = startServer(
                        new ReviewLimits(1000, 2000, Duration.ofSeconds(10)), ReviewServerTest::echoPathAndLength);
                HttpClient client = newHttpClient()) {
            HttpResponse<String> response = client.send(postRequest(server, "/", 1001), BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(413);
            assertThat(response.body()).isEqualTo("the request body exceeds 1000 bytes\n");
            assertThat(client.send(postRequest(server, "/", 1000), BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void throttlesLargeRequestsAtTheMemoryLimit() throws Exception {
        CountDownLatch handlerStarted = new CountDownLatch(1);
        CountDownLatch releaseHandler = new CountDownLatch(1);
        Function<WebhookRequest, WebhookResponse> slow = webhookRequest -> {
            if (webhookRequest.path().equals("/slow")) {
                handlerStarted.countDown();
                try {
                    releaseHandler.await();
                } catch (InterruptedException e) {
                    return WebhookResponse.text(500, "interrupted");
                }
            }
            return echoPathAndLength(webhookRequest);
        };
        try (ReviewServer server = startServer(new ReviewLimits(1000, 1500, Duration.ofSeconds(60)), slow);
                HttpClient client = newHttpClient()) {
            CompletableFuture<HttpResponse<String>> first =
                    client.sendAsync(postRequest(server, "/slow", 1000), BodyHandlers.ofString());
            handlerStarted.await();
            HttpResponse<String> second = client.send(postRequest(server, "/", 501), BodyHandlers.ofString());
            assertThat(second.statusCode()).isEqualTo(503);
            assertThat(second.headers().firstValue("Retry-After")).contains("1");
            assertThat(client.send(postRequest(server, "/", 500), BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
            releaseHandler.countDown();
            assertThat(first.get().statusCode()).isEqualTo(200);
            assertThat(client.send(postRequest(server, "/", 1000), BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void respondsAndCancelsBeforeTheApiServerTimesOut() throws Exception {
        CompletableFuture<String> end = new CompletableFuture<>();
        Function<WebhookRequest, WebhookResponse> endless = webhookRequest -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                end.complete("interrupted");
            }
            return WebhookResponse.text(200, "too late");
        };
        try (ReviewServer server = startServer(ReviewLimits.DEFAULT, endless);
                HttpClient client = newHttpClient()) {
            HttpResponse<String> response =
                    client.send(postRequest(server, "/?timeout=1s", 0), BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(504);
            assertThat(response.body()).isEqualTo("the webhook did not respond within 900 ms\n");
            assertThat(end.get()).isEqualTo("interrupted");
        }
    }

    @Test
    void rotatesTheCertificateWithoutClosingConnections() throws IOException, InterruptedException {
        try (ReviewServer server = startServer(ReviewLimits.DEFAULT, ReviewServerTest::echoPathAndLength);
                HttpClient before = newHttpClient()) {
            assertThat(before.send(postRequest(server, "/", 1), BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
            identity = ServerIdentity.create("webhooks", HOSTS, Clock.systemUTC());
            try (HttpClient after = newHttpClient()) {
                assertThat(after.send(postRequest(server, "/", 1), BodyHandlers.ofString())
                                .statusCode())
                        .isEqualTo(200);
            }
            // This client trusts only the first CA, so it must reuse its connection.
            assertThat(before.send(postRequest(server, "/", 1), BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void reportsAPortInUse() {
        try (ReviewServer server = startServer(ReviewLimits.DEFAULT, ReviewServerTest::echoPathAndLength)) {
            assertThatThrownBy(() -> ReviewServer.start(
                            "127.0.0.1",
                            server.port(),
                            new ServingKeyManager(() -> identity.serving()),
                            ReviewLimits.DEFAULT,
                            ReviewServerTest::echoPathAndLength))
                    .hasMessageContaining("the webhook server cannot listen on 127.0.0.1:" + server.port());
        }
    }
}
