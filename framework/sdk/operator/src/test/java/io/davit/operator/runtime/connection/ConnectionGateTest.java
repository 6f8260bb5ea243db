package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionGateTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<CompletableFuture<String>> sentRequests = new CopyOnWriteArrayList<>();

    private CompletableFuture<String> send(ConnectionGate gate) {
        return gate.send(() -> {
            CompletableFuture<String> response = new CompletableFuture<>();
            sentRequests.add(response);
            return response;
        });
    }

    private void awaitSentRequests(int count) {
        TestServer.await(count + " requests", () -> sentRequests.size() == count);
    }

    @Test
    void sendsOneRequestAtATimeUntilOneGetsAResponse() {
        ConnectionGate gate = new ConnectionGate(TIMEOUT);
        List<CompletableFuture<String>> responses =
                Stream.generate(() -> send(gate)).limit(4).toList();
        assertThat(sentRequests).hasSize(1);

        sentRequests.getFirst().completeExceptionally(new ConnectException());
        assertThat(responses.getFirst())
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(ConnectException.class);
        awaitSentRequests(2);

        sentRequests.getLast().complete("ok");
        awaitSentRequests(4);
        sentRequests.forEach(request -> request.complete("ok"));
        assertThat(responses.subList(1, 4))
                .allSatisfy(
                        response -> assertThat(response).succeedsWithin(TIMEOUT).isEqualTo("ok"));
    }

    @Test
    void closesAgainWhenARequestFails() {
        ConnectionGate gate = new ConnectionGate(TIMEOUT);
        var unusedFirst = send(gate);
        sentRequests.getLast().complete("ok");
        var unusedSecond = send(gate);
        sentRequests.getLast().completeExceptionally(new ConnectException());

        assertThat(List.of(send(gate), send(gate))).noneMatch(CompletableFuture::isDone);
        assertThat(sentRequests).hasSize(3);
    }

    @Test
    void slowRequestDelaysOthersOnlyBriefly() {
        ConnectionGate gate = new ConnectionGate(Duration.ofMillis(10));
        CompletableFuture<String> slow = send(gate);
        CompletableFuture<String> other = send(gate);

        awaitSentRequests(2);
        sentRequests.getLast().complete("ok");
        assertThat(other).succeedsWithin(TIMEOUT);
        assertThat(slow).isNotDone();
    }

    @Test
    void concurrentFirstRequestsShareOneConnection() {
        try (ScriptedServer server = new ScriptedServer(100)) {
            sendConcurrently(server, 1); // a cold TLS handshake can take longer than the gate waits
            sendConcurrently(server, 10);
            assertThat(server.connectionCount()).isEqualTo(2);
        }
    }

    private static void sendConcurrently(ScriptedServer server, int count) {
        try (KubernetesClient client =
                Connections.clientBuilder(server.config(), new KubernetesJson()).build()) {
            HttpClient http = client.getHttpClient();
            HttpRequest request = http.newHttpRequestBuilder()
                    .uri(client.getMasterUrl() + "version")
                    .build();
            assertThat(Stream.generate(() -> http.sendAsync(request, String.class))
                            .limit(count)
                            .toList())
                    .allSatisfy(response -> assertThat(response).succeedsWithin(TIMEOUT));
        }
    }
}
