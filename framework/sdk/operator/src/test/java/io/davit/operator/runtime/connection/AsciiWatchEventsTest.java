package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AsciiWatchEventsTest {

    @Test
    void deliversLargeNonAsciiObjectsOverHttpWatch() {
        Map<String, String> data = Map.of("text", "é’⚓😀.".repeat(30_000));
        try (TestServer server = new TestServer();
                KubernetesClient client = Connections.clientBuilder(
                                new ConfigBuilder(server.client().getConfiguration())
                                        .withOnlyHttpWatches(true)
                                        .build(),
                                new KubernetesJson())
                        .build();
                var informer = client.configMaps().withName("large").inform()) {
            client.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName("large")
                            .endMetadata()
                            .withData(data)
                            .build())
                    .create();

            TestServer.await("the event", () -> !informer.getStore().list().isEmpty());
            assertThat(informer.getStore().list().getFirst().getData()).isEqualTo(data);
        }
    }
}
