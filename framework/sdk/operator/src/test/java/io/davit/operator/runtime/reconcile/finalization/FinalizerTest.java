package io.davit.operator.runtime.reconcile.finalization;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FinalizerTest {

    @Test
    void removalFromDeletedResourceThrowsStaleObject() {
        try (TestServer server = new TestServer()) {
            Finalizer finalizer = new Finalizer(
                    new ApiClient(server.client(), new KubernetesJson(), Duration.ofSeconds(30)),
                    "example.com",
                    Set.of());
            ConfigMap cached = server.client()
                    .resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName("page")
                            .endMetadata()
                            .build())
                    .create();
            server.client().resource(cached).delete();

            assertThatThrownBy(() -> finalizer.removeFrom(cached)).isInstanceOf(StaleObjectException.class);
        }
    }
}
