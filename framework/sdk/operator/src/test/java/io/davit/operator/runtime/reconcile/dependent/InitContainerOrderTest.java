package io.davit.operator.runtime.reconcile.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Template;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitContainerOrderTest {
    private static final String LISTED = "{initContainers: [{name: vpn}, {name: join}]}";

    @ParameterizedTest
    @CsvSource({"1, other, join", "2, other, vpn", "1, db/init-container-order, vpn"})
    void objectOfAnEarlierReleaseKeepsItsOrderUntilTheSpecChanges(int generation, String annotation, String first) {
        HasMetadata resource = Template.of("{metadata: {generation: %d}, spec: %s, status: {observedGeneration: 1}}"
                        .formatted(generation, LISTED))
                .as(GenericKubernetesResource.class);
        Pod live = Template.of(
                        "{metadata: {annotations: {%s: listed}}, spec: {initContainers: [{name: join}, {name: vpn}]}}"
                                .formatted(annotation))
                .as(Pod.class);
        Pod desired = Template.of("spec: " + LISTED).as(Pod.class);
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(Config.empty()).build()) {
            Pod applied = (Pod) InitContainerOrder.preserve(
                    new ApiClient(client, new KubernetesJson(), Duration.ZERO),
                    "db",
                    desired,
                    Optional.of(live),
                    resource);

            assertThat(applied.getSpec().getInitContainers().getFirst().getName())
                    .isEqualTo(first);
        }
    }
}
