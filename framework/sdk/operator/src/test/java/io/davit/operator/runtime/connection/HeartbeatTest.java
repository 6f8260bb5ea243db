package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.informer.Reflector;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class HeartbeatTest {

    private static final Duration IDLE_TIMEOUT = Duration.ofMillis(200);

    @Test
    void disconnectsOnlyFromAnUnresponsiveServer() throws Exception {
        try (ScriptedServer server = new ScriptedServer(100);
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(server.config())
                        .withHttpClientFactory(new Http2(IDLE_TIMEOUT))
                        .build();
                Reflector<ConfigMap> reflector = newReflector(client)) {
            reflector.start().join();
            Await.atMost(Duration.ofMinutes(1))
                    .during(IDLE_TIMEOUT.multipliedBy(5))
                    .failFast("an idle connection was reported as broken", () -> reflector.problem() != null)
                    .until(() -> reflector.problem() == null);
            assertThat(server.connectionCount()).isEqualTo(1);

            server.blockEventLoop(IDLE_TIMEOUT.toMillis() * 5);
            TestServer.await("the end of the connection", () -> reflector.problem() != null);
            TestServer.await("another one", () -> reflector.problem() == null);
            assertThat(server.connectionCount()).isEqualTo(2);
        }
    }

    private static Reflector<ConfigMap> newReflector(KubernetesClient client) {
        ApiClient api = new ApiClient(client, new KubernetesJson(), Duration.ofSeconds(5));
        return new Reflector<>(api, "/api/v1/configmaps", ConfigMap.class, UnaryOperator.identity(), change -> {});
    }
}
