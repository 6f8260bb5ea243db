package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.davit.locations.Disruptions;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The probe for a shell, against a server that scripts the exec session. */
@Timeout(60)
class AcknowledgedCommandTest {

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void isSupportedIfTheShellRuns() throws IOException {
        assertThat(probeShellSupport(respondWithStatus("""
                {"status":"Success"}"""))).isTrue();
    }

    @Test
    void isNotSupportedIfTheRuntimeFindsNoShell() throws IOException {
        assertThat(probeShellSupport(respondWithStatus("""
                {"status":"Failure","reason":"InternalError","message":"executable file not found in $PATH"}"""))).isFalse();
    }

    @Test
    void doesNotMistakeALostConnectionForAMissingShell() {
        assertThatIOException()
                .isThrownBy(() -> probeShellSupport(session -> session.close()))
                .withMessageContaining("the connection closed before the command finished");
    }

    @Test
    void doesNotMistakeAnUnreachableKubeletForAMissingShell() {
        assertThatIOException()
                .isThrownBy(() -> probeShellSupport(
                        respondWithStatus("{\"status\":\"Failure\",\"message\":\"error dialing backend: EOF\"}")))
                .matches(Disruptions::isDisruption);
    }

    @Test
    @Tag("e2e")
    void keepsTheConnectionOfASilentCommandAlive() throws IOException {
        assertThat(probeShellSupport(session -> session.binaryMessageHandler(
                        _ -> respondWithStatus("{\"status\":\"Success\"}").handle(session))))
                .isTrue();
    }

    private static Handler<ServerWebSocket> respondWithStatus(String json) {
        return session ->
                session.writeBinaryMessage(Buffer.buffer().appendByte((byte) 3).appendString(json));
    }

    private boolean probeShellSupport(Handler<ServerWebSocket> session) throws IOException {
        HttpServer server = vertx.createHttpServer(new HttpServerOptions().addWebSocketSubProtocol("v5.channel.k8s.io"))
                .webSocketHandler(session)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        Config config = Config.empty();
        config.setMasterUrl("http://127.0.0.1:" + server.actualPort());
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            return AcknowledgedCommand.isSupported(client, new PodContainer("shop", "db-0", "db"));
        }
    }
}
