package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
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

    record Lists(List<String> plain, @Nullable List<String> optional, List<@Nullable String> sparse) {}

    record Compact(List<String> plain, @Nullable List<String> optional) {
        Compact {
            Objects.requireNonNull(plain);
        }
    }

    static class Bean {
        public @Nullable List<String> optional = List.of("initial");
    }

    @Test
    void readsAnOmittedListAsNullOnlyIfItIsNullable() throws IOException {
        ObjectMapper mapper = new KubernetesJson().mapper();

        for (String json : List.of("{}", "{\"plain\": null, \"optional\": null}")) {
            assertThat(mapper.readValue(json, Lists.class)).isEqualTo(new Lists(List.of(), null, List.of()));
            assertThat(mapper.readValue(json, Compact.class).optional()).isNull();
        }
        assertThat(mapper.readValue("{\"optional\": []}", Lists.class).optional())
                .isEmpty();
        assertThat(mapper.readValue("{\"optional\": null}", Bean.class).optional)
                .isNull();
    }

    /** Otherwise a task whose request contains such a list would run again after an upgrade. */
    @Test
    void keepsOmittedListsEmptyInTheTreeForStoredDigests() {
        assertThat(new KubernetesJson().treeWithEmptyLists(new Lists(List.of("a"), null, List.of())))
                .hasToString("{\"plain\":[\"a\"],\"optional\":[],\"sparse\":[]}");
    }
}
