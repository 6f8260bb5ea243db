package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RetryAfterTest {

    private final KubernetesJson json = new KubernetesJson();

    @AutoClose
    private final ScriptedServer server = new ScriptedServer(10);

    @AutoClose
    private final KubernetesClient client =
            Connections.clientBuilder(server.config(), json).build();

    private final ApiClient api = new ApiClient(client, json, Duration.ofSeconds(30));

    @Test
    void retriesAfterTheDelay() {
        server.retryAfterHeaders.add("1");

        api.sendIgnoringResponse("PATCH", "/version", "application/json", null);

        assertThat(server.requestTimesNanos).hasSize(2);
        assertThat(Duration.ofNanos(server.requestTimesNanos.get(1) - server.requestTimesNanos.get(0)))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void failsRepeatedRequestFastDuringLongRetryAfter() {
        server.retryAfterHeaders.add("120");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> api.readBytes("/version", "application/json"))
                    .isInstanceOfSatisfying(
                            KubernetesClientException.class,
                            e -> assertThat(e.getCode()).isEqualTo(429));
        }

        assertThat(server.requestTimesNanos).hasSize(1);
        assertThat(client.configMaps().inAnyNamespace().list().getItems()).isEmpty();
    }
}
