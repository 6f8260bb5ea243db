package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.junit.jupiter.api.Test;

class KubernetesJsonTest {

    private static final String READY_RESOURCE_JSON = """
            {"apiVersion": "example.com/v1", "metadata": {"name": "a"}, "status": {
              "note": {"text": "b"}, "observedGeneration": 3, "conditions": [{"type": "Ready", "status": "True"}]}}
            """;

    record Status(String url) {}

    @Group("example.com")
    @Version("v1")
    static class WithStatus extends CustomResource<String, Status> {}

    @Group("example.com")
    @Version("v1")
    static class WithoutStatus extends CustomResource<String, Void> {}

    @Test
    void preservesConditionsUndeclaredInStatusClass() {
        assertPreservesStatusFields(WithStatus.class);
        assertPreservesStatusFields(WithoutStatus.class);
    }

    private static void assertPreservesStatusFields(Class<? extends CustomResource<?, ?>> kind) {
        ObservedMeta meta = (ObservedMeta) new KubernetesJson()
                .serialization()
                .unmarshal(READY_RESOURCE_JSON, kind)
                .getMetadata();

        assertThat(meta.conditions()).extracting(Condition::getType).containsExactly("Ready");
        assertThat(meta.observedGeneration()).isEqualTo(3);
    }
}
