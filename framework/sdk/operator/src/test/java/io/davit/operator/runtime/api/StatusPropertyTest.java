package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.client.StandardStatus;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StatusPropertyTest {

    private static final KubernetesJson KUBERNETES_JSON = new KubernetesJson();

    @Group("example.com")
    @Version("v1")
    static class Door extends CustomResource<Void, Door.Status> {
        record Status(String phase) {
            Status {
                Objects.requireNonNull(phase);
            }
        }
    }

    @Test
    void readsTheDefaultStatusAsAbsent() throws Exception {
        Door door = readWithStatus("{\"observedGeneration\": -1}");

        assertThat(door.getStatus()).isNull();
        assertThat(StandardStatus.of(door).observedGeneration()).isNull();
        assertThat(Readiness.notReadyReason(door)).contains("its operator has not observed the latest generation");
        assertThat(readWithStatus("null").getStatus()).isNull();
    }

    @Test
    void readsFieldsAddedToDefaultStatus() throws Exception {
        assertThat(readWithStatus("{\"observedGeneration\": -1, \"phase\": \"Open\"}")
                        .getStatus())
                .isEqualTo(new Door.Status("Open"));
    }

    private static Door readWithStatus(String status) throws Exception {
        return KUBERNETES_JSON
                .mapper()
                .readValue("{\"status\": %s, \"metadata\": {\"generation\": 1}}".formatted(status), Door.class);
    }
}
