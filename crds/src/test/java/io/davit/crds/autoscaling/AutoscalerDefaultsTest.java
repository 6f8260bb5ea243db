package io.davit.crds.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class AutoscalerDefaultsTest {

    private final KubernetesSerialization serialization = new KubernetesSerialization();

    @Test
    void theApiServerAddsNothingToListItems() throws IOException {
        JsonNode crd = serialization.unmarshal(
                Files.readString(Path.of("manifests/autoscalers.davit.io-v1.yml")), JsonNode.class);

        assertThat(crd.findValues("items"))
                .isNotEmpty()
                .flatMap(items -> items.findValues("default"))
                .isEmpty();
    }

    @Test
    void omittedFieldsHaveTheirDefaults() {
        assertThat(serialization
                        .unmarshal("start: a\nend: b\nreplicas: 1", Autoscaler.Schedule.class)
                        .timeZone())
                .isEqualTo("UTC");
        assertThat(serialization.unmarshal("bootstrapServers: [a]\nconsumerGroup: g", Trigger.Kafka.class))
                .isEqualTo(new Trigger.Kafka(List.of("a"), "g", null, true, null, "earliest", false));
    }

    @Test
    void explicitValuesSurviveSerialization() {
        Trigger.Kafka kafka = new Trigger.Kafka(List.of("a"), "g", List.of("t"), false, "PLAIN", "latest", true);

        assertThat(serialization.clone(kafka)).isEqualTo(kafka);
    }
}
